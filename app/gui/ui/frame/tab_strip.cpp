#include "app/gui/ui/frame/tab_strip.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QSignalBlocker>

#include "app/gui/ui/frame/flat_tab_bar.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/icon_button.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int WorkspaceTabPadding = 14;
constexpr QMargins StripMargins{8, 0, 12, 0};

}  // namespace

TabStrip::TabStrip(QWidget* parent)
    : QWidget(parent),
      m_tabs(named(new FlatTabBar(FontSize::Button, WorkspaceTabPadding, this), u"workspaces"_s)),
      m_gap(new QWidget(this)),
      m_exitButton(named(new QPushButton(tr("Exit"), this), u"leaveStage"_s)),
      m_menuButton(makeIconButton(u"mainMenu"_s, Icon::Menu, tr("Menu (Alt+M)"), this)),
      m_row(hbox(this, StripMargins, {m_tabs, {m_gap, 1}, m_exitButton, m_menuButton})) {
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_tabs->setAccessibleName(tr("Workspaces"));
    connect(m_tabs, &QTabBar::currentChanged, this, &TabStrip::currentChanged);

    m_exitButton->setToolTip(tr("Exit presenter mode (Esc)"));
    m_exitButton->setFocusPolicy(Qt::TabFocus);
    m_exitButton->hide();
    connect(m_exitButton, &QPushButton::clicked, this, &TabStrip::exitPresenterModeRequested);

    addMenuTo(*m_menuButton);
    addEdgeLine(this, Qt::BottomEdge);
}

void TabStrip::insertTab(int index, const QString& title, const QString& tip) {
    // Block signals, because Qt automatically selects the first tab that is added.
    const QSignalBlocker quiet(m_tabs);
    m_tabs->setTabToolTip(m_tabs->insertTab(index, title), tip);
    m_tabs->updateGeometry();
}

void TabStrip::removeTab(int index) {
    const QSignalBlocker quiet(m_tabs);
    m_tabs->removeTab(index);
}

void TabStrip::setCornerWidget(QWidget* corner) {
    m_corner = corner;
    m_row->insertWidget(m_row->indexOf(m_exitButton), corner, 0, Qt::AlignVCenter);

    // A widget that gets a new parent moves to the end of the focus chain, so the menu button follows the corner.
    m_menuButton->setParent(nullptr);
    m_row->addWidget(m_menuButton);
}

void TabStrip::setCornerVisible(bool shown) {
    if (m_corner) m_corner->setVisible(shown);
}

QMenu& TabStrip::mainMenu() {
    return *m_menuButton->menu();
}

void TabStrip::openMainMenu() {
    emit m_menuButton->pressed();  // See openMenuOnPress().
    QKeyEvent down(QEvent::KeyPress, Qt::Key_Down, Qt::NoModifier);
    QCoreApplication::sendEvent(&mainMenu(), &down);  // setActiveAction() would also open the submenu.
}

void TabStrip::setPresenterMode(bool on) {
    m_exitButton->setVisible(on);
}

}  // namespace qs::ui

#include "moc_tab_strip.cpp"
