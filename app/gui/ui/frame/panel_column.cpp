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
    const auto it = std::find_if(m_frames.begin(), m_frames.end(), [&](auto* each) { return each->name() == name; });
    return it == m_frames.end() ? nullptr : *it;
}

PanelFrame* PanelColumn::ensureFrame(const QString& name) {
    if (PanelFrame* frame = frameOf(name)) return frame;

    const auto panel = std::find_if(m_panels.begin(), m_panels.end(), [&](const Panel& p) { return p.name == name; });
    if (panel == m_panels.end()) qFatal("unknown panel: %s", qPrintable(name));

    auto* frame = new PanelFrame(name, panel->title, panel->createWidget());
    frame->setParent(this);
    frame->hide();
    m_frames.append(frame);

    connect(frame, &PanelFrame::focusReleased, this, &PanelColumn::focusReleased);
    connect(frame, &PanelFrame::closeRequested, this, [this, frame] {
        const bool wasWindow = frame->isWindow();
        frame->setFloating(false, this);
        QStringList rest = openPanels();
        rest.removeAll(frame->name());
        setOpenPanels(rest);
        if (!wasWindow) emit focusReleased();
    });
    connect(frame, &PanelFrame::floatRequested, this, [this, frame] {
        QStringList rest = openPanels();
        rest.removeAll(frame->name());
        setOpenPanels(rest);
        frame->setFloating(true, this);
        emit windowOpened(frame);
    });

    return frame;
}

bool PanelColumn::isAvailable(const QString& name) const {
    return std::any_of(m_panels.begin(), m_panels.end(),
                       [&](const Panel& each) { return each.name == name && each.isAvailable; });
}

QWidget* PanelColumn::panel(const QString& name) {
    return ensureFrame(name)->content();
}

QWidget* PanelColumn::releasePanel(const QString& name) {
    QStringList rest = openPanels();
    if (rest.removeAll(name) > 0) setOpenPanels(rest);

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

void PanelColumn::setOpenPanels(const QStringList& names) {
    const QStringList before = openPanels();
    const bool leavesFocus = closesFocusedPanel(names);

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

    if (!leavesFocus) return;

    if (names.isEmpty()) {
        emit focusReleased();
    } else {
        const auto isNew = [&](const QString& name) { return !before.contains(name); };
        const auto opened = std::find_if(names.begin(), names.end(), isNew);
        focusPanel(opened == names.end() ? names.first() : *opened);
    }
}

/// Gives each panel its minimum height and distributes the rest proportionally. If two panels do not fit, the smaller
/// one gets its minimum height (at most half of the column) and the other one scrolls.
void PanelColumn::distributeHeight() {
    QList<int> heights;
    for (int i = 0; i < m_split->count(); ++i)
        heights << static_cast<PanelFrame*>(m_split->widget(i))->requiredHeight();

    if (heights.size() == 2 && heights[0] + heights[1] > height()) {
        const int less = heights[0] < heights[1] ? 0 : 1;
        heights[less] = std::min(heights[less], height() / 2);
        heights[1 - less] = height() - heights[less];
    }

    m_split->setSizes(heights);
}

/// Returns true if a docked panel that is not in `names` has focus.
bool PanelColumn::closesFocusedPanel(const QStringList& names) const {
    const QWidget* focused = window()->focusWidget();
    return std::any_of(m_frames.begin(), m_frames.end(), [&](const PanelFrame* frame) {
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
    QWidget* other = ensureFrame(name);

    for (QWidget* each : QList<QWidget*>{content} + content->findChildren<QWidget*>()) {
        if (!(each->focusPolicy() & Qt::TabFocus) || !each->isVisible() || !each->isEnabled()) continue;
        if (!each->testAttribute(Qt::WA_InputMethodEnabled)) return each->setFocus(Qt::ShortcutFocusReason);
        if (other == ensureFrame(name)) other = each;
    }

    other->setFocus(Qt::ShortcutFocusReason);
}

void PanelColumn::toggle(const QString& name, bool stacked) {
    QStringList names = openPanels();
    const bool isOpen = names.contains(name);
    if (!stacked) return setOpenPanels(isOpen && names.size() == 1 ? QStringList() : QStringList{name});

    if (isOpen) {
        names.removeAll(name);
    } else {
        names = names.mid(0, 1) << name;
    }
    setOpenPanels(names);
}

void PanelColumn::closeAll() {
    setOpenPanels({});
}

void PanelColumn::paintEvent(QPaintEvent*) {
    QPainter(this).fillRect(rect(), palette().color(QPalette::Window));
}

}  // namespace qs::ui

#include "moc_panel_column.cpp"
