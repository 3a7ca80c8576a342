#include "app/gui/ui/frame/window_frame.h"

#include <QApplication>
#include <QEvent>
#include <utility>

#include "app/gui/ui/frame/control_bar.h"
#include "app/gui/ui/frame/notice_bar.h"
#include "app/gui/ui/frame/tab_strip.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

namespace {

/// How long presenter mode shows the bars that it has revealed.
constexpr int RevealMs = 2000;
constexpr int HoveredRevealMs = 6000;

/// Returns the area and its descendants that have the focus or accept tab focus, in their existing tab order.
QList<QWidget*> inTabOrder(QWidget& area) {
    QList<QWidget*> out;
    QWidget* at = &area;
    do {
        const bool isInside = at == &area || area.isAncestorOf(at);
        const bool isStop =
            (at->focusPolicy() & Qt::TabFocus) && at->isVisible() && at->isEnabled() && !at->focusProxy();
        if (isInside && (isStop || at == area.window()->focusWidget())) out.append(at);
        at = at->nextInFocusChain();
    } while (at != &area);
    return out;
}

}  // namespace

WindowFrame::WindowFrame(CaptionBar* captionBar, QWidget* playbackControls, QWidget* timeBar, QWidget* parent)
    : QWidget(parent),
      m_tabStrip(new TabStrip(this)),
      m_body(new FrameBody(this)),
      m_captionBar(captionBar),
      m_buttonArea(new QWidget(this)),
      m_playbackControls(playbackControls),
      m_timeBar(timeBar),
      m_lowerBars(new QWidget(this)) {
    vbox(m_lowerBars, NoMargins, {new ControlBar(playbackControls, m_buttonArea), m_timeBar})->setSpacing(0);
    m_lowerBars->setAutoFillBackground(true);
    m_tabStrip->setAutoFillBackground(true);
    keepSpaceWhenHidden(*m_tabStrip);

    m_revealTimer.setSingleShot(true);
    connect(&m_revealTimer, &QTimer::timeout, this, [this] {
        if (QApplication::activePopupWidget()) return revealBars(m_revealedEdges);

        m_revealedEdges = {};
        updateBarVisibility();
    });

    vbox(m_buttonArea, NoMargins, {});
    vbox(this, NoMargins, {m_tabStrip, {m_body, 1}, m_captionBar, m_lowerBars})->setSpacing(0);

    connect(m_tabStrip, &TabStrip::currentChanged, this, [this](int index) { open(index); });
    connect(m_tabStrip, &TabStrip::exitPresenterModeRequested, this, &WindowFrame::exitPresenterModeRequested);
    connect(&m_tabStrip->noticeBar(), &NoticeBar::closeRequested, this, &WindowFrame::noticeCloseRequested);

    updateTimelineHeight();
    onFontChange(this, [this] { updateTimelineHeight(); });
}

void WindowFrame::addTab(const Tab& tab) {
    m_tabs.append(tab);
    m_views.append(nullptr);
    m_rows.append(nullptr);
    m_tabStrip->addTab(tab.title, tr("%1 (Ctrl+%2)").arg(tab.title).arg(tab.shortcutDigit));
}

void WindowFrame::setCornerWidget(QWidget* corner) {
    m_tabStrip->setCornerWidget(corner);
}

void WindowFrame::showNoticesIn(QMenuBar& menuBar) {
    m_tabStrip->showNoticesIn(menuBar);
}

void WindowFrame::open(int index) {
    if (std::exchange(m_current, index) == index) return;

    m_body->saveOpenPanels();  // Save the list of open panels first, because the new view may embed one of them.
    ensureView(index);

    const bool isFocusInTabStrip = m_tabStrip->isAncestorOf(QApplication::focusWidget());
    m_body->setMainView(m_views.at(index));
    if (!isFocusInTabStrip) m_views.at(index)->setFocus();

    m_tabStrip->setCurrentIndex(index);
    updateBarVisibility();
    emit tabOpened(m_tabs.at(index));
}

void WindowFrame::setEnsembleShown(bool shown, bool hasTimeBar) {
    Tab& current = m_tabs[m_current];
    current.showsEnsemble = shown;
    current.hasTimeBar = hasTimeBar;
    updateBarVisibility();
    emit tabOpened(current);
}

void WindowFrame::setOverlaysAllowed(const QString& name, bool allowed) {
    if (std::exchange(m_tabs[indexOf(name)].allowsOverlays, allowed) != allowed) updateBarVisibility();
}

void WindowFrame::addBarAboveControls(QWidget* bar) {
    m_upperBar = bar;
    static_cast<QBoxLayout*>(m_lowerBars->layout())->insertWidget(0, bar);
}

void WindowFrame::setFooter(QWidget* footer) {
    m_footer = footer;
    layout()->addWidget(footer);
}

/// QWidget::setTabOrder() can split the focus chain into loops if widgets have focus proxies or are created later.
bool WindowFrame::focusNextPrevChild(bool next) {
    const std::initializer_list<QWidget*> areas{m_tabStrip,         currentView(), m_buttonArea, m_captionBar,
                                                m_playbackControls, m_upperBar,    m_timeBar,    &rail(),
                                                &panelColumn(),     m_footer};
    QList<QWidget*> stops;
    for (QWidget* area : areas)
        if (area) stops << inTabOrder(*area);
    if (stops.isEmpty()) return false;

    // `from` is -1 if no stop has the focus. The step keeps the index from becoming negative.
    const qsizetype from = stops.indexOf(window()->focusWidget());
    const qsizetype step = next ? 1 : std::max(stops.size() - 1, -from);
    stops.at((from + step) % stops.size())->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void WindowFrame::ensureView(int index) {
    if (m_views.at(index)) return;

    const Tab& wanted = m_tabs.at(index);
    m_views[index] = wanted.createView();
    m_views[index]->setParent(m_body);
    m_views[index]->hide();
    if (!wanted.createButtonRow) return;

    m_rows[index] = wanted.createButtonRow();
    m_buttonArea->layout()->addWidget(m_rows.at(index));
}

int WindowFrame::indexOf(const QString& name) const {
    for (int i = 0; i < m_tabs.size(); ++i)
        if (m_tabs.at(i).name == name) return i;
    qFatal("unknown tab: %s", qPrintable(name));
}

QWidget* WindowFrame::view(const QString& name) {
    const int index = indexOf(name);
    ensureView(index);
    return m_views.at(index);
}

void WindowFrame::updateBarVisibility() {
    const Tab& shown = m_tabs.at(m_current);
    m_tabStrip->setCornerVisible(shown.showsEnsemble && !m_presenterMode);
    m_body->setRailVisible(shown.hasRail && !m_presenterMode);

    for (qsizetype i = 0; i < m_rows.size(); ++i)
        if (m_rows.at(i)) m_rows.at(i)->setVisible(i == m_current);
    m_buttonArea->setVisible(m_rows.at(m_current) != nullptr);
    m_captionBar->setVisible(shown.hasTimeBar);

    // Hide the lower bars when a lesson is presented in a short window. The lesson needs the space and has its own
    // navigation buttons.
    constexpr int ShortWindowHeight = 640;
    const bool isTight = m_presenterMode && !shown.showsEnsemble && window()->height() < scaled(ShortWindowHeight);
    const bool showsTabs = !m_presenterMode || m_revealedEdges.testFlag(Qt::TopEdge);
    const bool showsLowerBars = !m_presenterMode || m_revealedEdges.testFlag(Qt::BottomEdge);

    // Hiding the focused widget would act like the Tab key, and draw a focus ring.
    if (!showsTabs && m_tabStrip->isAncestorOf(focusWidget())) currentView()->setFocus();
    if (!showsLowerBars && m_lowerBars->isAncestorOf(focusWidget())) currentView()->setFocus();
    m_tabStrip->setVisible(showsTabs);
    m_lowerBars->setVisible((showsLowerBars || !shown.allowsOverlays) && shown.hasTimeBar && !isTight);

    // An overlaid bar is not in the layout, so that the view keeps its size when the bar appears.
    auto* column = static_cast<QBoxLayout*>(layout());
    column->removeWidget(m_tabStrip);
    column->removeWidget(m_lowerBars);
    if (m_presenterMode && shown.allowsOverlays) return placeOverlays();
    column->insertWidget(0, m_tabStrip);
    column->insertWidget(column->indexOf(m_captionBar) + 1, m_lowerBars);
}

/// Positions the bars while they are not in the layout. The caption remains visible below them.
void WindowFrame::placeOverlays() {
    if (layout()->indexOf(m_tabStrip) >= 0) return;

    const int lowerHeight = m_lowerBars->sizeHint().height();
    const int footerHeight = m_footer && !m_footer->isHidden() ? m_footer->height() : 0;
    const int captionTop = height() - footerHeight - m_captionBar->height();

    m_tabStrip->setGeometry(0, 0, width(), m_tabStrip->height());
    m_lowerBars->setGeometry(0, captionTop - lowerHeight, width(), lowerHeight);

    m_tabStrip->raise();
    m_lowerBars->raise();
}

void WindowFrame::revealBars(Qt::Edges edges) {
    if (!m_presenterMode) return;

    const bool isHovered = m_tabStrip->underMouse() || m_lowerBars->underMouse();
    m_revealTimer.start(isHovered ? HoveredRevealMs : RevealMs);
    if (std::exchange(m_revealedEdges, edges) != edges) updateBarVisibility();
}

void WindowFrame::trackPointer(QPoint position) {
    constexpr int EdgeHeight = 8;
    int top = scaled(EdgeHeight);
    int bottom = height() - scaled(EdgeHeight);
    if (m_revealedEdges.testFlag(Qt::TopEdge)) top = m_tabStrip->height();
    if (m_revealedEdges.testFlag(Qt::BottomEdge) && m_lowerBars->isVisible()) bottom = m_lowerBars->y();

    if (position.y() < top) revealBars(Qt::TopEdge);
    if (position.y() >= bottom) revealBars(Qt::BottomEdge);
}

void WindowFrame::setPresenterMode(bool on) {
    if (on == m_presenterMode) return;

    m_presenterMode = on;
    m_body->saveOpenPanels();
    m_tabStrip->setPresenterMode(on);
    updateBarVisibility();
}

void WindowFrame::setNotice(const QString& message) {
    m_tabStrip->noticeBar().setNotice(message);
    // A visible caption shows the notice itself.
    if (!message.isEmpty() && m_captionBar->isHidden()) revealBars(Qt::TopEdge);
}

/// Sets the height of the timeline, which depends only on the font size.
void WindowFrame::updateTimelineHeight() {
    m_timeBar->focusProxy()->setFixedHeight(scaled(TimeBarHeight));
}

/// Reapplies the height on every layout request, because the widgets in a bar react to a font change one at a
/// time.
bool WindowFrame::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) updateTimelineHeight();
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) placeOverlays();
    return QWidget::event(event);
}

}  // namespace qs::ui

#include "moc_window_frame.cpp"
