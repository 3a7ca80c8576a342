#include "app/gui/ui/frame/panel_column.h"

#include <QPainter>
#include <QSplitter>
#include <algorithm>

#include "app/gui/ui/frame/panel_frame.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

PanelColumn::PanelColumn(QWidget* parent) : QWidget(parent), m_split(new QSplitter(Qt::Vertical, this)) {
    setObjectName(QStringLiteral("panelColumn"));
    m_split->setChildrenCollapsible(false);
    m_split->setHandleWidth(1);
    vbox(this, NoMargins, {m_split});
    hide();
}

PanelFrame* PanelColumn::frameOf(const QString& name) const {
    const auto it = std::ranges::find(m_frames, name, &PanelFrame::name);
    return it == m_frames.end() ? nullptr : *it;
}

PanelFrame* PanelColumn::ensureFrame(const QString& name) {
    if (PanelFrame* frame = frameOf(name)) return frame;

    const auto panel = std::ranges::find(m_panels, name, &Panel::name);
    if (panel == m_panels.end()) qFatal("unknown panel: %s", qPrintable(name));

    auto* frame = new PanelFrame(name, panel->title, panel->createWidget());
    frame->setParent(this);
    frame->hide();
    m_frames.append(frame);

    connect(frame, &PanelFrame::focusReleased, this, &PanelColumn::focusReleased);
    connect(frame, &PanelFrame::closeRequested, this, [this, frame] {
        const bool wasWindow = frame->isWindow();
        frame->setFloating(false, this);
        setOpenPanels(openPanelsExcept(frame->name()));
        if (!wasWindow) emit focusReleased();
    });
    connect(frame, &PanelFrame::floatRequested, this, [this, frame] {
        setOpenPanels(openPanelsExcept(frame->name()));
        frame->setFloating(true, this);
        emit windowOpened(frame);
    });

    return frame;
}

bool PanelColumn::isAvailable(const QString& name) const {
    return std::ranges::any_of(m_panels, [&](const Panel& each) { return each.name == name && each.isAvailable; });
}

QWidget* PanelColumn::panel(const QString& name) {
    return ensureFrame(name)->content();
}

QWidget* PanelColumn::releasePanel(const QString& name) {
    if (openPanels().contains(name)) setOpenPanels(openPanelsExcept(name));

    PanelFrame* frame = ensureFrame(name);
    frame->setFloating(false, this);
    frame->hide();
    return frame->releaseContent();
}

QStringList PanelColumn::openPanels() const {
    QStringList out;
    for (int i = 0; i < m_split->count(); ++i)
        out << static_cast<PanelFrame*>(m_split->widget(i))->name();
    return out;
}

QStringList PanelColumn::openPanelsExcept(const QString& name) const {
    QStringList out = openPanels();
    out.removeAll(name);
    return out;
}

void PanelColumn::setOpenPanels(const QStringList& names) {
    const QStringList before = openPanels();
    const bool movesFocus = closesFocusedPanel(names);

    for (PanelFrame* frame : m_frames) {
        if (names.contains(frame->name()) || frame->isWindow()) continue;
        frame->setParent(this);
        frame->hide();
    }

    for (int i = 0; i < names.size(); ++i) {
        PanelFrame* frame = ensureFrame(names.at(i));
        frame->setFloating(false, this);
        frame->reclaimContent();
        m_split->insertWidget(i, frame);
        frame->show();
    }

    distributeHeight();
    setVisible(!names.isEmpty());
    emit openPanelsChanged();

    if (!movesFocus) return;

    if (names.isEmpty()) return emit focusReleased();

    const auto opened = std::ranges::find_if(names, [&](const QString& name) { return !before.contains(name); });
    focusPanel(opened == names.end() ? names.first() : *opened);
}

/// Gives each panel its minimum height and distributes the rest proportionally. If two panels do not fit, the smaller
/// one gets its minimum height (at most half of the column) and the other one scrolls.
void PanelColumn::distributeHeight() {
    QList<int> heights;
    for (int i = 0; i < m_split->count(); ++i)
        heights << static_cast<PanelFrame*>(m_split->widget(i))->requiredHeight();

    if (heights.size() == 2 && heights[0] + heights[1] > height()) {
        const int smaller = heights[0] < heights[1] ? 0 : 1;
        heights[smaller] = std::min(heights[smaller], height() / 2);
        heights[1 - smaller] = height() - heights[smaller];
    }

    m_split->setSizes(heights);
}

/// Returns true if a docked panel that is not in `names` has focus.
bool PanelColumn::closesFocusedPanel(const QStringList& names) const {
    const QWidget* focused = window()->focusWidget();
    return std::ranges::any_of(m_frames, [&](const PanelFrame* frame) {
        return !frame->isWindow() && !names.contains(frame->name()) && frame->isAncestorOf(focused);
    });
}

void PanelColumn::open(const QString& name, bool focus) {
    if (!isAvailable(name)) return;

    if (openPanels() != QStringList{name}) setOpenPanels({name});
    if (focus) focusPanel(name);
}

/// Focuses the first focusable widget in the panel. Text fields are the last resort, because they consume Space, which
/// otherwise pauses the run.
void PanelColumn::focusPanel(const QString& name) {
    QWidget* content = panel(name);
    QWidget* firstField = nullptr;
    for (QWidget* each : QList<QWidget*>{content} + content->findChildren<QWidget*>()) {
        const bool isFocusable = (each->focusPolicy() & Qt::TabFocus) && each->isVisible() && each->isEnabled();
        if (!isFocusable) continue;

        if (!each->testAttribute(Qt::WA_InputMethodEnabled)) return each->setFocus(Qt::ShortcutFocusReason);
        if (!firstField) firstField = each;
    }

    QWidget* fallback = firstField ? firstField : ensureFrame(name);
    fallback->setFocus(Qt::ShortcutFocusReason);
}

void PanelColumn::toggle(const QString& name, bool stacked) {
    const QStringList names = openPanels();
    if (!stacked) return setOpenPanels(names == QStringList{name} ? QStringList() : QStringList{name});
    if (names.contains(name)) return setOpenPanels(openPanelsExcept(name));

    setOpenPanels(names.mid(0, 1) << name);
}

void PanelColumn::closeAll() {
    setOpenPanels({});
}

void PanelColumn::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), palette().color(QPalette::Window));
}

}  // namespace qs::ui

#include "moc_panel_column.cpp"
