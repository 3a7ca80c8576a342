#include "app/gui/ui/frame/panel_column.h"

#include <QAction>
#include <QMenu>
#include <QPainter>
#include <QSignalBlocker>
#include <algorithm>
#include <utility>

#include "app/gui/ui/frame/flat_tab_bar.h"
#include "app/gui/ui/frame/panel_frame.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int PanelTabPadding = 9;

}  // namespace

PanelColumn::PanelColumn(QWidget* parent)
    : QWidget(parent),
      m_tabs(named(new FlatTabBar(FontSize::Table, PanelTabPadding, this), u"panelTabs"_s)),
      m_showAction(named(new QAction(tr("Show &panels"), this), u"showPanels"_s)),
      m_detachAction(named(new QAction(tr("Open panel in separate &window"), this), u"panelWindow"_s)) {
    setObjectName(u"panelColumn"_s);
    hide();

    QToolButton* close = makeIconButton(u"panelClose"_s, Icon::Close, tr("Close the panel"), this);
    connect(close, &QToolButton::clicked, this, &PanelColumn::closePanel);
    m_closeButton = close;
    m_closeButton->hide();

    m_layout = vbox(this, NoMargins, {hbox(nullptr, {6, 0, 4, 1}, {{m_tabs, 1}, m_closeButton})});
    m_layout->setSpacing(0);

    m_tabs->setAccessibleName(tr("Panels"));
    m_tabs->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_tabs, &QTabBar::customContextMenuRequested, this, &PanelColumn::showTabMenu);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) { open(m_tabbedPanels.at(tab).name); });

    m_showAction->setCheckable(true);
    connect(m_showAction, &QAction::triggered, this,
            [this] { toggle(m_tabbedPanels.at(m_tabs->currentIndex()).name); });

    m_detachAction->setIcon(lineIcon(Icon::SeparateWindow));
    m_detachAction->setEnabled(false);
    connect(m_detachAction, &QAction::triggered, this, &PanelColumn::detachOpenPanel);
}

void PanelColumn::setPanels(const QList<Panel>& panels) {
    const QSignalBlocker quiet(m_tabs);  // Qt selects the first tab that is added.
    m_allPanels = panels;
    for (const Panel& panel : panels) {
        if (!panel.isAvailable) continue;

        m_tabbedPanels << panel;
        m_tabs->setTabToolTip(m_tabs->addTab(panel.title), panel.toolTip);
    }
    refreshBadges();
}

void PanelColumn::clear() {
    closePanel();
    qDeleteAll(std::exchange(m_frames, {}));
    m_allPanels.clear();
    m_tabbedPanels.clear();

    const QSignalBlocker quiet(m_tabs);
    while (m_tabs->count() > 0)
        m_tabs->removeTab(0);
}

void PanelColumn::refreshBadges() {
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        if (const auto& count = m_tabbedPanels.at(tab).badgeCount) m_tabs->setBadge(tab, count());
}

int PanelColumn::tabOf(const QString& name) const {
    const auto panel = std::ranges::find(m_tabbedPanels, name, &Panel::name);
    return panel == m_tabbedPanels.end() ? -1 : static_cast<int>(panel - m_tabbedPanels.begin());
}

PanelFrame& PanelColumn::ensureFrame(const QString& name) {
    if (PanelFrame* frame = m_frames.value(name)) return *frame;

    const auto panel = std::ranges::find(m_allPanels, name, &Panel::name);
    if (panel == m_allPanels.end()) qFatal("unknown panel: %s", qPrintable(name));

    auto* frame = named(new PanelFrame(panel->title, panel->createWidget(), this), u"panel_"_s + name);
    connect(frame, &PanelFrame::focusReleased, this, &PanelColumn::focusReleased);
    m_frames.insert(name, frame);
    return *frame;
}

QWidget* PanelColumn::panel(const QString& name) {
    return ensureFrame(name).content();
}

QWidget* PanelColumn::releasePanel(const QString& name) {
    if (m_openPanel == name) closePanel();

    PanelFrame& frame = ensureFrame(name);
    frame.dock();
    frame.hide();
    return frame.releaseContent();
}

bool PanelColumn::hasFocusIn(const QWidget* area) const {
    return area && area->isAncestorOf(window()->focusWidget());
}

void PanelColumn::open(const QString& name) {
    if (name == m_openPanel || !isAvailable(name)) return;

    const bool movesFocus = hasFocusIn(m_frames.value(m_openPanel));
    setOpenPanel(name);
    if (movesFocus) focusOpenPanel();
}

void PanelColumn::closePanel() {
    if (m_openPanel.isEmpty()) return;

    const bool hadFocus = hasFocusIn(this);
    setOpenPanel({});
    if (hadFocus) emit focusReleased();
}

void PanelColumn::toggle(const QString& name) {
    if (name == m_openPanel) return closePanel();
    open(name);
}

void PanelColumn::setOpenPanel(const QString& name) {
    if (PanelFrame* previous = m_frames.value(m_openPanel)) {
        m_layout->removeWidget(previous);
        previous->hide();
    }

    m_openPanel = name;
    const bool isOpen = !name.isEmpty();
    if (isOpen) {
        PanelFrame& frame = ensureFrame(name);
        frame.dock();
        frame.reclaimContent();
        m_layout->addWidget(&frame, 1);
        frame.show();
        updateTabs();
    }

    m_showAction->setChecked(isOpen);
    m_detachAction->setEnabled(isOpen);
    setVisible(isOpen);
    emit openPanelChanged();
}

void PanelColumn::setTabsShown(bool shown) {
    m_closeButton->setHidden(shown);
    if (!m_openPanel.isEmpty()) updateTabs();
}

void PanelColumn::updateTabs() {
    const QSignalBlocker quiet(m_tabs);
    const int current = tabOf(m_openPanel);
    m_tabs->setTabVisible(current, true);
    m_tabs->setCurrentIndex(current);

    const bool showsAll = m_closeButton->isHidden();
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        m_tabs->setTabVisible(tab, showsAll || tab == current);
    m_tabs->setIconSize(m_tabs->iconSize());  // Qt 6.4 lays out the tabs only if the last call has changed one.
}

/// Focuses the first focusable widget in the panel. Text fields are the last resort, because they consume Space, which
/// otherwise pauses the run.
void PanelColumn::focusOpenPanel() {
    QWidget* content = panel(m_openPanel);
    QWidget* firstField = nullptr;
    for (QWidget* each : QList<QWidget*>{content} + content->findChildren<QWidget*>()) {
        const bool isFocusable = (each->focusPolicy() & Qt::TabFocus) && each->isVisible() && each->isEnabled();
        if (!isFocusable) continue;

        if (!each->testAttribute(Qt::WA_InputMethodEnabled)) return each->setFocus(Qt::ShortcutFocusReason);
        if (!firstField) firstField = each;
    }

    QWidget* fallback = firstField ? firstField : &ensureFrame(m_openPanel);
    fallback->setFocus(Qt::ShortcutFocusReason);
}

/// The column continues with the first other panel that is not in a window, so that the main view keeps its size.
void PanelColumn::detachOpenPanel() {
    PanelFrame& frame = ensureFrame(m_openPanel);
    const auto canFollow = [this, &frame](const Panel& panel) {
        const PanelFrame* other = m_frames.value(panel.name);
        const bool isInWindow = other && other->isWindow() && other->isVisible();
        return other != &frame && !isInWindow;
    };

    const auto next = std::ranges::find_if(m_tabbedPanels, canFollow);
    if (next != m_tabbedPanels.end() && m_closeButton->isHidden()) {
        open(next->name);
    } else {
        closePanel();
    }

    frame.detach();
    emit windowOpened(&frame);
}

void PanelColumn::showTabMenu(QPoint position) {
    if (const int tab = m_tabs->tabAt(position); tab >= 0) m_tabs->setCurrentIndex(tab);

    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions({m_showAction, m_detachAction});
    menu->popup(m_tabs->mapToGlobal(position));
}

void PanelColumn::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), palette().color(QPalette::Base));
    p.fillRect(0, m_tabs->geometry().bottom() + 1, width(), 1, palette().color(QPalette::Mid));
}

}  // namespace qs::ui

#include "moc_panel_column.cpp"
