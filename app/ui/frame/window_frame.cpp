#include "app/ui/frame/window_frame.h"

#include <QApplication>
#include <QEvent>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "app/ui/frame/button_row.h"
#include "app/ui/frame/notice_bar.h"
#include "app/ui/frame/tab_strip.h"
#include "app/ui/style/type.h"

namespace qs::app {

namespace {

/// The area and its parts, as far as the Tab key reaches them, in the order that the area gave them.
QList<QWidget*> inTabOrder(QWidget& area) {
    QList<QWidget*> out;
    QWidget* at = &area;
    do {
        const bool isInside = at == &area || area.isAncestorOf(at);
        if (isInside && (at->focusPolicy() & Qt::TabFocus)) out.append(at);
        at = at->nextInFocusChain();
    } while (at != &area);
    return out;
}

}  // namespace

WindowFrame::WindowFrame(SentenceBar* sentence, QWidget* lanes, QWidget* time, QWidget* parent)
    : QWidget(parent),
      m_column(new QVBoxLayout(this)),
      m_tabs(new TabStrip(this)),
      m_body(new FrameBody(this)),
      m_sentence(sentence),
      m_large(new QWidget(this)),
      m_edge(new Grip(Qt::Horizontal, this)),
      m_lanes(lanes),
      m_time(time) {
    auto* rows = new QVBoxLayout(m_large);
    rows->setContentsMargins(0, 0, 0, 0);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_column->addWidget(m_tabs);
    m_column->addWidget(m_body, 1);
    for (QWidget* bar : {static_cast<QWidget*>(m_sentence), m_large, static_cast<QWidget*>(m_edge), m_lanes, m_time})
        m_column->addWidget(bar);
    m_lanes->setParent(this);
    m_lanes->hide();
    connect(m_tabs, &TabStrip::chosen, this, [this](int tab) { open(tab); });
    connect(m_tabs, &TabStrip::exitPresenterModeRequested, this, &WindowFrame::exitPresenterModeRequested);
    connect(&m_tabs->notice(), &NoticeBar::closeRequested, this, &WindowFrame::noticeCloseRequested);
    m_edge->setBackgroundRole(QPalette::Base);  // like the row below it
    m_edge->setAutoFillBackground(true);
    m_edge->setToolTip(tr("Drag or double-click to open the sequence diagram"));
    connect(m_edge, &Grip::dragged, this, [this](int pixels) {
        const int wanted = m_dragged - pixels;
        setLanesHeight(wanted);
        m_dragged = wanted;
    });
    connect(m_edge, &Grip::resetRequested, this, &WindowFrame::toggleLanes);
    setBarHeights();
}

void WindowFrame::addWorkspace(const Workspace& workspace) {
    m_workspaces.append(workspace);
    m_pictures.append(nullptr);
    m_rows.append(nullptr);
    m_tabs->add(workspace.title, tr("%1 (Ctrl+%2)").arg(workspace.title).arg(workspace.number));
}

void WindowFrame::setCorner(QWidget* corner) {
    m_tabs->setCorner(corner);
}

void WindowFrame::open(int workspace) {
    if (std::exchange(m_current, workspace) == workspace) return;
    m_body->notePanels();  // before the new picture borrows one of them
    make(workspace);
    const bool fromTabs = m_tabs->isAncestorOf(QApplication::focusWidget());
    m_body->setView(m_pictures.at(workspace));
    if (!fromTabs) m_pictures.at(workspace)->setFocus();
    m_tabs->setCurrent(workspace);
    showBars();
    orderTabs();
    emit opened(m_workspaces.at(workspace));
}

void WindowFrame::orderTabs() {
    QWidget* last = nullptr;
    for (QWidget* area : {m_pictures.at(m_current), m_rows.at(m_current), static_cast<QWidget*>(m_sentence), m_lanes,
                          m_time, static_cast<QWidget*>(&m_body->rail()), static_cast<QWidget*>(&m_body->panels())}) {
        if (!area) continue;
        for (QWidget* each : inTabOrder(*area)) {
            if (last) setTabOrder(last, each);
            last = each;
        }
    }
}

void WindowFrame::make(int workspace) {
    if (m_pictures.at(workspace)) return;
    const Workspace& wanted = m_workspaces.at(workspace);
    m_pictures[workspace] = wanted.make();
    m_pictures[workspace]->setParent(m_body);
    m_pictures[workspace]->hide();
    if (!wanted.large) return;
    m_rows[workspace] = wanted.large();
    m_large->layout()->addWidget(m_rows.at(workspace));
}

int WindowFrame::indexOf(const QString& name) const {
    for (int i = 0; i < m_workspaces.size(); ++i)
        if (m_workspaces.at(i).name == name) return i;
    qFatal("unknown workspace: %s", qPrintable(name));
}

QWidget* WindowFrame::view(const QString& name) {
    const int workspace = indexOf(name);
    make(workspace);
    return m_pictures.at(workspace);
}

void WindowFrame::showBars() {
    const Workspace& shown = m_workspaces.at(m_current);
    m_tabs->setCornerShown(shown.showsEnsemble && !m_onStage);
    m_body->setRailShown(shown.hasRail && !m_onStage);
    for (qsizetype i = 0; i < m_rows.size(); ++i)
        if (m_rows.at(i)) m_rows.at(i)->setVisible(i == m_current);
    m_large->setVisible(m_rows.at(m_current) != nullptr);
    m_sentence->setVisible(shown.hasTime);
    // On a low stage a lesson needs the height for its answers, and has buttons of its own that lead on.
    constexpr int LowStage = 640;
    const bool isTight = m_onStage && !shown.showsEnsemble && window()->height() < scaled(LowStage);
    for (QWidget* bar : {static_cast<QWidget*>(m_edge), m_time})
        bar->setVisible(shown.hasTime && !isTight);
    m_lanes->setVisible(shown.hasTime && !isTight && m_lanesHeight > 0);
}

void WindowFrame::setOnStage(bool on) {
    if (on == m_onStage) return;
    m_onStage = on;
    m_body->notePanels();
    m_tabs->setOnStage(on);
    showBars();
}

void WindowFrame::setNotice(const QString& sentence) {
    m_tabs->notice().setNotice(sentence);
}

int WindowFrame::scaledLanes() {
    return scaled(UsualLanes);
}

void WindowFrame::setLanesHeight(int pixels) {
    // Before the window is shown, its areas have no heights yet.
    const int spare = isVisible() ? m_body->height() - scaled(FrameBody::MinHeight) + m_lanesHeight : pixels;
    const int minHeight = scaled(MinDiagramHeight);
    const bool open = pixels >= minHeight / 2;
    const bool wasOpen = m_lanesHeight > 0;
    if (!open && m_lanes->isAncestorOf(QApplication::focusWidget())) m_time->setFocus();
    m_lanesHeight = open ? std::max(minHeight, std::min(pixels, spare)) : 0;
    m_dragged = m_lanesHeight;
    setBarHeights();
    showBars();
    if (open != wasOpen) emit lanesToggled(open);
}

/// The heights of the bars depend on the height of the window alone, never on what they say.
void WindowFrame::setBarHeights() {
    const bool low = window()->height() < scaled(LowWindow);
    m_sentence->setFixedHeight(scaled(low ? SentenceBar::LowHeight : SentenceBar::Height));
    m_large->setFixedHeight(scaled(low ? ButtonRow::LowHeight : ButtonRow::Height));
    m_lanes->setFixedHeight(m_lanesHeight);
    m_time->setFixedHeight(scaled(low ? LowTimeHeight : TimeHeight) - Grip::Thickness);
}

/// The parts of a bar follow a change of the type one after the other; the last one settles the height.
bool WindowFrame::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) setBarHeights();
    return QWidget::event(event);
}

void WindowFrame::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    setBarHeights();
    if (m_onStage) showBars();
}

void WindowFrame::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange) setBarHeights();
}

}  // namespace qs::app

#include "moc_window_frame.cpp"
