#include "app/gui/ui/frame/frame_body.h"

#include <algorithm>
#include <utility>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::ui {

namespace {

/// In a window narrower than this, the sidebar buttons show icons without labels.
constexpr int MinWidthForLabels = 1280;
constexpr int MinDiagramWidth = 560;

}  // namespace

FrameBody::FrameBody(QWidget* parent)
    : QWidget(parent), m_rail(new NavigationRail(this)), m_column(new PanelColumn(this)), m_grip(new ResizeGrip(this)) {
    m_grip->hide();

    connect(m_rail, &NavigationRail::panelClicked, m_column, &PanelColumn::toggle);
    connect(m_column, &PanelColumn::openPanelsChanged, this, [this] {
        m_rail->highlightOpenPanels(m_column->openPanels());
        updateLayout();
    });
    connect(m_column, &PanelColumn::focusReleased, this, [this] {
        if (m_view) m_view->setFocus(Qt::OtherFocusReason);
    });

    connect(m_grip, &ResizeGrip::dragged, this,
            [this](int pixels) { setPanelWidth(m_panelWidth - static_cast<int>(pixels / fontScale())); });
    connect(m_grip, &ResizeGrip::resetRequested, this, [this] { setPanelWidth(DefaultPanelWidth); });

    onFontChange(this, [this] { updateLayout(); });
    onEvent(this, QEvent::Resize, [this] { updateLayout(); });
}

void FrameBody::setPanels(const QList<Panel>& panels) {
    m_column->setPanels(panels);
    m_rail->setPanels(panels);
}

void FrameBody::setMainView(QWidget* view) {
    if (m_view) m_view->hide();
    if (m_rail->isHidden()) m_column->closeAll();

    m_view = view;
    m_view->setParent(this);
    m_view->lower();
    updateLayout();
    m_view->show();
}

QStringList FrameBody::saveOpenPanels() {
    if (!m_rail->isHidden()) m_savedPanels = m_column->openPanels();
    if (m_savedPanels.isEmpty()) m_savedPanels = m_displacedPanels;
    return m_savedPanels;
}

void FrameBody::setRailVisible(bool shown) {
    const bool wasShown = !m_rail->isHidden();
    if (!shown && !wasShown) return;  // A panel that was opened by its shortcut stays open.

    if (shown && !wasShown) m_column->setOpenPanels(m_savedPanels);
    m_rail->setVisible(shown);
    if (!shown) m_column->closeAll();
    updateLayout();
    displaceCoveringPanels();
}

void FrameBody::setPanelWidth(int width) {
    m_panelWidth = std::clamp(width, MinPanelWidth, MaxPanelWidth);
    updateLayout();
}

void FrameBody::setDiagramCount(int count) {
    m_diagramCount = count;
    updateLayout();
    if (count > 1) return displaceCoveringPanels();

    const QStringList displaced = std::exchange(m_displacedPanels, {});
    const bool isColumnFree = !m_rail->isHidden() && m_column->openPanels().isEmpty();
    if (isColumnFree && !displaced.isEmpty()) m_column->setOpenPanels(displaced);
}

void FrameBody::setViewColumnWidth(int width) {
    m_viewColumnWidth = width;
    updateLayout();
}

void FrameBody::displaceCoveringPanels() {
    const bool coversDiagram =
        m_diagramCount != 1 && !m_rail->isHidden() && m_view->geometry().intersects(m_column->geometry());
    if (!coversDiagram) return;

    m_displacedPanels = m_column->openPanels();
    m_column->closeAll();
}

QSize FrameBody::minimumSizeHint() const {
    return {scaled(MinPanelWidth) + scaled(NavigationRail::Width), MinHeight};
}

/// Gives the main view all the space that the sidebar and the panels do not use. The widths depend only on the window
/// size, never on a panel's content.
void FrameBody::updateLayout() {
    m_rail->setShowLabels(width() >= scaled(MinWidthForLabels));
    const int railWidth = m_rail->isHidden() ? 0 : m_rail->preferredWidth();
    const int available = width() - railWidth;
    m_rail->setGeometry(available, 0, railWidth, height());

    const bool isColumnOpen = !m_column->isHidden();
    const int neededByView = m_diagramCount * scaled(MinDiagramWidth) + scaled(m_viewColumnWidth);
    const bool fitsBesideView = available - scaled(m_panelWidth) >= neededByView;
    const int wantedWidth = !fitsBesideView && m_viewColumnWidth > 0 ? m_viewColumnWidth : m_panelWidth;
    const int columnWidth = isColumnOpen ? std::min(scaled(wantedWidth), available) : 0;
    const int columnLeft = available - columnWidth;

    m_column->setGeometry(columnLeft, 0, columnWidth, height());
    m_grip->setVisible(isColumnOpen);
    m_grip->setGeometry(columnLeft, 0, ResizeGrip::Thickness, height());
    m_grip->raise();
    if (m_view) m_view->setGeometry(0, 0, fitsBesideView ? columnLeft : available, height());
}

}  // namespace qs::ui

#include "moc_frame_body.cpp"
