#include "app/ui/frame/frame_body.h"

#include <QEvent>
#include <algorithm>

#include "app/ui/style/type.h"

namespace qs::app {

namespace {

constexpr int MinWidthForLabels = 1280;  ///< a narrower window has a rail without words
constexpr int WidthBeside = 1100;        ///< in a narrower window the panels lie over the picture

}  // namespace

FrameBody::FrameBody(QWidget* parent)
    : QWidget(parent), m_rail(new Rail(this)), m_column(new PanelColumn(this)), m_grip(new Grip(Qt::Vertical, this)) {
    m_grip->hide();
    connect(m_rail, &Rail::chosen, m_column, &PanelColumn::toggle);
    connect(m_column, &PanelColumn::changed, this, [this] {
        m_rail->setOpen(m_column->openPanels());
        layOut();
    });
    connect(m_column, &PanelColumn::left, this, [this] {
        if (m_view) m_view->setFocus(Qt::OtherFocusReason);
    });
    connect(m_grip, &Grip::dragged, this,
            [this](int pixels) { setPanelWidth(m_panelWidth - static_cast<int>(pixels / typeScale())); });
    connect(m_grip, &Grip::resetRequested, this, [this] { setPanelWidth(UsualPanelWidth); });
}

void FrameBody::setPanels(const QList<Panel>& panels) {
    m_column->setPanels(panels);
    m_rail->setPanels(panels);
}

void FrameBody::setView(QWidget* view) {
    if (m_view) m_view->hide();
    m_view = view;
    m_view->setParent(this);
    m_view->lower();
    layOut();
    m_view->show();
}

QStringList FrameBody::notePanels() {
    if (!m_rail->isHidden()) m_noted = m_column->openPanels();
    return m_noted;
}

void FrameBody::setRailShown(bool shown) {
    if (shown && m_rail->isHidden()) m_column->openOnly(m_noted);
    m_rail->setVisible(shown);
    if (!shown) m_column->closeAll();
    layOut();
}

void FrameBody::setPanelWidth(int width) {
    m_panelWidth = std::clamp(width, MinPanelWidth, MaxPanelWidth);
    layOut();
}

QSize FrameBody::minimumSizeHint() const {
    return {scaled(MinPanelWidth) + scaled(Rail::Width), MinHeight};
}

/// Gives the picture all the room that rail and panels leave. The widths follow from the window alone, never from what
/// a panel contains.
void FrameBody::layOut() {
    m_rail->setShowLabels(width() >= scaled(MinWidthForLabels));
    const int rail = m_rail->isHidden() ? 0 : m_rail->wantedWidth();
    const int room = width() - rail;
    m_rail->setGeometry(room, 0, rail, height());
    const bool open = !m_column->isHidden();
    const int panels = open ? std::min(scaled(m_panelWidth), room) : 0;
    m_column->setGeometry(room - panels, 0, panels, height());
    m_grip->setVisible(open);
    m_grip->setGeometry(room - panels, 0, Grip::Thickness, height());
    m_grip->raise();
    const bool beside = width() >= scaled(WidthBeside);
    if (m_view) m_view->setGeometry(0, 0, beside ? room - panels : room, height());
}

void FrameBody::resizeEvent(QResizeEvent*) {
    layOut();
}

void FrameBody::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) layOut();
}

}  // namespace qs::app

#include "moc_frame_body.cpp"
