#include "app/gui/ui/frame/navigation_rail.h"

#include <QAbstractButton>
#include <QApplication>
#include <QButtonGroup>
#include <algorithm>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"

namespace qs::ui {

namespace {

constexpr int MaxButtonHeight = 60;
constexpr int RailMargin = 8;
constexpr int RailIconSize = 20;
constexpr int MarkWidth = 3;  ///< Width of the line that marks the button of an open panel.
constexpr int BadgeRadius = 9;

}  // namespace

class RailButton : public QAbstractButton {
public:
    RailButton(const Panel& panel, QWidget* parent) : QAbstractButton(parent), m_icon(panel.icon) {
        setObjectName(QStringLiteral("rail_") + panel.name);
        setText(panel.title);
        setToolTip(panel.toolTip);
        setCheckable(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
    }
    void setBadge(int number) {
        if (std::exchange(m_badge, number) == number) return;

        setAccessibleDescription(number == 0 ? QString() : QString::number(number));
        update();
    }
    void setShowLabels(bool showLabels) {
        m_showLabels = showLabels;
        update();
    }
    QSize sizeHint() const override {
        const int labelWidth = m_showLabels ? QFontMetrics(uiFont(FontSize::Small)).horizontalAdvance(text()) : 0;
        return {std::max(labelWidth, scaled(RailIconSize)), scaled(RailIconSize)};
    }

protected:
    /// Prevents a click from toggling the button. The sidebar sets the checked state to match the open panels.
    void nextCheckState() override {}
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = themeOf(palette());
        if (isChecked()) {
            p.fillRect(rect(), theme.selectionBackground);
            p.fillRect(0, 0, scaled(MarkWidth), height(), theme.accent);
        } else if (underMouse()) {
            p.fillRect(rect(), theme.surface);
        }

        const QColor ink = isChecked() ? theme.text : theme.mutedText;
        const QFont font = uiFont(FontSize::Small);
        const int lineHeight = QFontMetrics(font).height();
        const bool hasLabel = m_showLabels && height() >= scaled(RailIconSize) + lineHeight;
        const int labelHeight = hasLabel ? lineHeight : 0;
        const int side = std::min(scaled(RailIconSize), height() - 2);
        const int gap = hasLabel ? std::clamp((height() - side - labelHeight) / 3, 0, scaled(5)) : 0;
        const int top = (height() - side - gap - labelHeight) / 2;
        const QRectF icon((width() - side) / 2.0, top, side, side);

        paintIcon(p, m_icon, icon, ink);

        if (hasLabel) drawText(p, font, ink, QRect(0, top + side + gap, width(), labelHeight), Qt::AlignCenter, text());
        if (m_badge > 0) paintBadge(p, icon.topRight() + QPointF(scaled(3), scaled(3)), theme);
        if (!hasFocus()) return;

        p.setPen(QPen(theme.accent, 2));
        p.setBrush(Qt::NoBrush);
        p.drawRect(rect().adjusted(1, 1, -1, -1));
    }

private:
    void paintBadge(QPainter& p, QPointF center, const Theme& theme) const {
        const qreal radius = scaled(BadgeRadius);
        center.setY(std::max(center.y(), radius + 1));

        p.setRenderHint(QPainter::Antialiasing);
        drawCircle(p, Qt::NoPen, theme.statusError, center, radius);
        const QRectF box(center.x() - 2 * radius, center.y() - radius, 4 * radius, 2 * radius);
        drawText(p, boldFont(FontSize::Small), theme.surface, box, Qt::AlignCenter,
                 m_badge > 9 ? QStringLiteral("9+") : QString::number(m_badge));
    }

    const Icon m_icon;
    bool m_showLabels = true;
    int m_badge = 0;
};

NavigationRail::NavigationRail(QWidget* parent) : QWidget(parent), m_group(new QButtonGroup(this)) {
    setObjectName(QStringLiteral("rail"));
    m_group->setExclusive(false);
    onFontChange(this, [this] { updateLayout(); });
    onEvent(this, QEvent::Resize, [this] { updateLayout(); });
    // Updates the layout, because the font may have changed while the sidebar was hidden.
    onEvent(this, QEvent::Show, [this] { updateLayout(); });
}

void NavigationRail::setPanels(const QList<Panel>& panels) {
    for (const Panel& panel : panels) {
        if (!panel.isAvailable) continue;

        m_panels << panel;
        auto* button = new RailButton(panel, this);
        m_group->addButton(button);
        m_buttons.append(button);

        connect(button, &QAbstractButton::clicked, this, [this, name = panel.name] {
            emit panelClicked(name, QApplication::keyboardModifiers().testFlag(Qt::ShiftModifier));
        });
    }

    refreshBadges();
    updateLayout();
}

void NavigationRail::highlightOpenPanels(const QStringList& names) {
    for (qsizetype i = 0; i < m_panels.size(); ++i)
        m_buttons[i]->setChecked(names.contains(m_panels[i].name));
}

void NavigationRail::refreshBadges() {
    for (qsizetype i = 0; i < m_panels.size(); ++i)
        if (m_panels[i].badgeCount) m_buttons[i]->setBadge(m_panels[i].badgeCount());
}

void NavigationRail::setShowLabels(bool showLabels) {
    if (std::exchange(m_showLabels, showLabels) == showLabels) return;
    for (RailButton* button : m_buttons)
        button->setShowLabels(showLabels);
}

int NavigationRail::preferredWidth() const {
    return scaled(m_showLabels ? Width : NarrowWidth);
}

/// Lays out the buttons, packing them more tightly if the sidebar is short.
void NavigationRail::updateLayout() {
    if (m_buttons.isEmpty()) return;

    const auto count = static_cast<int>(m_buttons.size());
    const int pitch = std::min(scaled(MaxButtonHeight), (height() - 2 * RailMargin) / count);
    const int top = pitch < scaled(MaxButtonHeight) ? (height() - pitch * count) / 2 : RailMargin;
    for (int i = 0; i < count; ++i)
        m_buttons[i]->setGeometry(1, top + i * pitch, width() - 1, pitch);
}

void NavigationRail::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), palette().color(QPalette::Window));
    p.fillRect(0, 0, 1, height(), palette().color(QPalette::Mid));
}

}  // namespace qs::ui

#include "moc_navigation_rail.cpp"
