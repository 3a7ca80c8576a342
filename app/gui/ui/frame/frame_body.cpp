#include "app/gui/ui/frame/frame_body.h"

#include <QAction>
#include <QScrollArea>
#include <algorithm>
#include <utility>

#include "app/gui/ui/frame/button_row.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"

namespace qs::ui {

namespace {

constexpr int MinDiagramWidth = 560;
/// A view with only one diagram shrinks further, because a small diagram is better than a half-covered one.
constexpr int MinSingleViewWidth = 400;
/// Above a narrower view, the row of buttons takes the whole width, so that the buttons keep their labels.
constexpr int MinButtonRowWidth = 860;

}  // namespace

FrameBody::FrameBody(QWidget* parent)
    : QWidget(parent),
      m_scrollArea(new QScrollArea(this)),
      m_columnOpener(new QWidget(this)),
      m_column(new PanelColumn(this)),
      m_grip(new ResizeGrip(this)) {
    m_scrollArea->setFrameShape(QFrame::NoFrame);
    m_scrollArea->setFocusPolicy(Qt::NoFocus);
    m_scrollArea->setWidgetResizable(true);
    m_scrollArea->hide();

    QToolButton* opener = makeIconButton(QStringLiteral("openPanels"), Icon::Panels, tr("Show panels"), this);
    connect(opener, &QToolButton::clicked, m_column->showAction(), &QAction::trigger);
    hbox(m_columnOpener, {0, 0, 12, 0}, {opener});
    onSurface(m_columnOpener);

    connect(m_column, &PanelColumn::openPanelChanged, this, &FrameBody::updateLayout);
    connect(m_column, &PanelColumn::focusReleased, this, [this] {
        if (m_view) m_view->setFocus(Qt::OtherFocusReason);
    });

    connect(m_grip, &ResizeGrip::dragged, this,
            [this](int pixels) { setPanelWidth(m_panelWidth - static_cast<int>(pixels / fontScale())); });
    connect(m_grip, &ResizeGrip::resetRequested, this, [this] { setPanelWidth(DefaultPanelWidth); });

    onFontChange(this, [this] { updateLayout(); });
    onEvent(this, QEvent::Resize, [this] { updateLayout(); });
    onEvent(this, QEvent::LayoutRequest, [this] { updateLayout(); });
    updateLayout();
}

void FrameBody::setMainView(QWidget* view, QSize minSize) {
    setViewScrolls(false);
    if (m_view) m_view->hide();
    if (!m_offersPanels) m_column->closePanel();

    m_view = view;
    m_minViewSize = minSize;
    m_view->setParent(this);
    m_view->lower();
    updateLayout();
    m_view->show();
}

void FrameBody::clear() {
    setViewScrolls(false);
    if (m_view) m_view->hide();
    m_view = nullptr;
    m_buttonRow = nullptr;

    m_column->closePanel();
    m_savedPanel.clear();
    m_displacedPanel.clear();
    m_diagramCount = 1;
}

void FrameBody::setButtonRow(QWidget* row, bool isWide) {
    m_buttonRow = row;
    m_isRowWide = isWide;
    if (row && row->parentWidget() != this) row->setParent(this);

    updateLayout();
    if (row) row->show();
}

QString FrameBody::saveOpenPanel() {
    if (m_offersPanels) m_savedPanel = m_column->openPanel();
    if (m_savedPanel.isEmpty()) m_savedPanel = m_displacedPanel;
    return m_savedPanel;
}

void FrameBody::restoreOpenPanel(const QString& name) {
    m_savedPanel = name;
    if (m_offersPanels) m_column->open(name);
}

void FrameBody::setPanelsOffered(bool offered) {
    if (std::exchange(m_offersPanels, offered) == offered) return;

    m_column->closePanel();
    m_column->setTabsShown(offered);
    if (offered) m_column->open(m_savedPanel);

    updateLayout();
    displaceCoveringPanel();
}

void FrameBody::setPanelWidth(int width) {
    m_panelWidth = std::clamp(width, MinPanelWidth, MaxPanelWidth);
    updateLayout();
}

void FrameBody::setDiagramCount(int count) {
    m_diagramCount = count;
    updateLayout();
    if (count > 1) return displaceCoveringPanel();

    const QString displaced = std::exchange(m_displacedPanel, {});
    if (m_offersPanels && m_column->openPanel().isEmpty()) m_column->open(displaced);
}

void FrameBody::setViewColumnWidth(int width) {
    m_viewColumnWidth = width;
    updateLayout();
}

void FrameBody::displaceCoveringPanel() {
    const bool coversDiagram =
        m_diagramCount != 1 && m_offersPanels && m_view->geometry().intersects(m_column->geometry());
    if (!coversDiagram) return;

    m_displacedPanel = m_column->openPanel();
    m_column->closePanel();
}

QSize FrameBody::minimumSizeHint() const {
    return {scaled(MinPanelWidth), MinHeight};
}

int FrameBody::minViewWidth() const {
    if (m_diagramCount == 1 && m_viewColumnWidth == 0) return scaled(MinSingleViewWidth);
    return m_diagramCount * scaled(MinDiagramWidth) + scaled(m_viewColumnWidth);
}

/// Gives the main view all the space that the buttons and the panels do not use. The widths depend only on the window
/// size, never on a panel's content.
void FrameBody::updateLayout() {
    const bool isColumnOpen = !m_column->openPanel().isEmpty();
    const bool fitsBesideView = width() - scaled(m_panelWidth) >= minViewWidth();
    const int wantedWidth = !fitsBesideView && m_viewColumnWidth > 0 ? m_viewColumnWidth : m_panelWidth;
    const int columnWidth = isColumnOpen ? std::min(scaled(wantedWidth), width()) : 0;
    const int columnLeft = width() - columnWidth;

    const bool isRowAboveColumn = m_isRowWide || !fitsBesideView || columnLeft < scaled(MinButtonRowWidth);
    const int viewTop = placeButtonRow(isRowAboveColumn ? width() : columnLeft);
    if (m_view) placeView({0, viewTop, fitsBesideView ? columnLeft : width(), height() - viewTop});

    const int columnTop = isRowAboveColumn ? viewTop : 0;
    m_column->setGeometry(columnLeft, columnTop, columnWidth, height() - columnTop);
    m_grip->setGeometry(columnLeft, columnTop, ResizeGrip::Thickness, height() - columnTop);
    m_grip->setVisible(isColumnOpen);
}

void FrameBody::placeView(const QRect& area) {
    const bool fits = area.width() >= m_minViewSize.width() && area.height() >= m_minViewSize.height();
    setViewScrolls(!fits);

    QWidget* outermost = fits ? m_view : m_scrollArea;
    outermost->setGeometry(area);
}

void FrameBody::setViewScrolls(bool scrolls) {
    const bool hasScrolled = m_scrollArea->widget() != nullptr;
    if (scrolls == hasScrolled) return;

    QWidget* focused = window()->focusWidget();  // A widget loses the focus when its ancestor gets a new parent.
    m_view->setMinimumSize(scrolls ? m_minViewSize : QSize(0, 0));
    if (scrolls) {
        m_scrollArea->setWidget(m_view);
    } else {
        m_scrollArea->takeWidget();
        m_view->setParent(this);
        m_view->show();
    }

    m_scrollArea->setVisible(scrolls);
    if (m_view->isAncestorOf(focused)) focused->setFocus();
}

int FrameBody::placeButtonRow(int width) {
    const bool showsOpener = m_buttonRow && m_offersPanels && m_column->openPanel().isEmpty();
    m_columnOpener->setVisible(showsOpener);
    if (!m_buttonRow) return 0;

    const int height = scaled(ButtonRow::Height);
    const int openerWidth = showsOpener ? m_columnOpener->sizeHint().width() : 0;
    m_buttonRow->setGeometry(0, 0, width - openerWidth, height);
    m_columnOpener->setGeometry(width - openerWidth, 0, openerWidth, height);
    return height;
}

}  // namespace qs::ui

#include "moc_frame_body.cpp"
