#include "app/gui/ui/frame/tab_strip.h"

#include <QHBoxLayout>
#include <QMenuBar>
#include <QPushButton>
#include <QSignalBlocker>

#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/painting.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

namespace {

constexpr int TabMargin = 16;  ///< Padding around a tab title and at both ends of the strip.
constexpr int LineHeight = 3;

/// Frameless tabs. The current tab is bold and underlined.
class FlatTabBar : public QTabBar {
public:
    explicit FlatTabBar(QWidget* parent) : QTabBar(parent) {
        setDrawBase(false);
        setExpanding(false);
        setUsesScrollButtons(false);
        setFocusPolicy(Qt::TabFocus);
        setMouseTracking(true);
    }

protected:
    /// Reserves space for the bold title, so that tabs do not shift when selected.
    QSize tabSizeHint(int index) const override {
        const int titleWidth = QFontMetrics(boldFont(FontSize::Body)).horizontalAdvance(tabText(index));
        return {titleWidth + 2 * scaled(TabMargin), scaled(TabStrip::Height)};
    }
    /// Keeps a quarter of the padding in a narrow window.
    QSize minimumTabSizeHint(int index) const override {
        return tabSizeHint(index) - QSize(scaled(TabMargin * 3 / 2), 0);
    }
    void paintEvent(QPaintEvent*) override {
        QPainter p(this);
        const Theme theme = themeOf(palette());
        for (int i = 0; i < count(); ++i) {
            const QRect tab = tabRect(i);
            const bool current = i == currentIndex();
            drawText(p, uiFont(FontSize::Body, current), current ? theme.text : theme.mutedText, tab, Qt::AlignCenter,
                     tabText(i));

            const int line = scaled(LineHeight);
            if (current) p.fillRect(tab.left(), tab.bottom() + 1 - line, tab.width(), line, theme.accent);
            if (!current || !hasFocus()) continue;

            p.setPen(QPen(theme.accent, 2));
            p.drawRoundedRect(QRectF(tab).adjusted(5, 7, -5, -8), 4, 4);
        }
    }
};

}  // namespace

TabStrip::TabStrip(QWidget* parent)
    : QWidget(parent),
      m_tabs(named(new FlatTabBar(this), QStringLiteral("workspaces"))),
      m_row(new QHBoxLayout(this)),
      m_notice(new NoticeBar(this)),
      m_exitButton(named(new QPushButton(tr("Exit"), this), QStringLiteral("leaveStage"))) {
    m_tabs->setAccessibleName(tr("Workspaces"));

    m_row->setContentsMargins(TabMargin, 0, TabMargin, 0);
    m_row->addWidget(m_tabs, 0, Qt::AlignBottom);
    m_row->addWidget(m_notice, 1, Qt::AlignVCenter);
    m_row->addStretch();
    m_row->addWidget(m_exitButton, 0, Qt::AlignVCenter);

    m_exitButton->setToolTip(tr("Exit presenter mode (Esc)"));
    m_exitButton->setFocusPolicy(Qt::TabFocus);
    m_exitButton->hide();
    connect(m_exitButton, &QPushButton::clicked, this, &TabStrip::exitPresenterModeRequested);

    setFixedHeight(scaled(Height));
    connect(m_tabs, &QTabBar::currentChanged, this, &TabStrip::currentChanged);
    onFontChange(this, [this] { setFixedHeight(scaled(Height)); });
}

void TabStrip::addTab(const QString& title, const QString& tip) {
    // Block signals, because Qt automatically selects the first tab that is added.
    const QSignalBlocker quiet(m_tabs);
    m_tabs->setTabToolTip(m_tabs->addTab(title), tip);
    m_tabs->updateGeometry();
}

void TabStrip::setCornerWidget(QWidget* corner) {
    m_corner = corner;
    m_row->addWidget(corner, 0, Qt::AlignVCenter);
}

void TabStrip::setCornerVisible(bool shown) {
    if (m_corner) m_corner->setVisible(shown);
}

void TabStrip::setPresenterMode(bool on) {
    m_exitButton->setVisible(on);
    if (on) setCornerVisible(false);
    placeNotice();
}

void TabStrip::showNoticesIn(QMenuBar& menuBar) {
    if (menuBar.isNativeMenuBar()) return;  // The desktop draws it outside the window.

    m_menuBar = &menuBar;
    onEvent(m_menuBar, QEvent::Resize, [this] { placeNotice(); });
    placeNotice();
}

void TabStrip::placeNotice() {
    if (!m_menuBar) return;

    m_row->removeWidget(m_notice);
    const bool isPresenting = !m_exitButton->isHidden();
    if (isPresenting) {
        m_row->insertWidget(1, m_notice, 1, Qt::AlignVCenter);
    } else {
        m_notice->setParent(m_menuBar);
        m_notice->setGeometry(m_menuBar->rect().adjusted(m_menuBar->sizeHint().width() + TabMargin, 2, -TabMargin, 0));
    }
    m_notice->show();
}

void TabStrip::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(0, height() - 1, width(), 1, palette().color(QPalette::Mid));
}

}  // namespace qs::ui

#include "moc_tab_strip.cpp"
