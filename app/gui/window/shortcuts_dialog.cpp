#include "app/gui/window/shortcuts_dialog.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QRegularExpression>
#include <QTreeWidget>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/window/presenter_mode.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

/// Removes the mnemonic: the ampersand or, in a title like "简体中文(&C)", the parenthesized suffix.
QString plainTextOf(const QAction& action) {
    return action.text().remove(QRegularExpression(uR"(\(&\w\)|&|\.\.\.$)"_s));
}

}  // namespace

ShortcutsDialog::ShortcutsDialog(QWidget* parent)
    : FormDialog(tr("Keyboard shortcuts"), {}, parent), m_list(ui::named(new QTreeWidget, u"shortcutList"_s)) {
    auto* search = ui::named(new QLineEdit, u"shortcutSearch"_s);
    ui::setUpFilterField(*search, tr("Search for a command or a key"));
    connect(search, &QLineEdit::textChanged, this, &ShortcutsDialog::filter);

    m_list->setAccessibleName(windowTitle());
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setAlternatingRowColors(true);
    m_list->setIndentation(ui::scaled(14));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->resizeSection(1, ui::scaled(220));

    m_form->addRow(search);
    m_form->addRow(m_list);
    search->setFocus();
    setInitialSize({ui::scaled(660), ui::scaled(640)});
}

/// A section whose title matches is shown completely.
void ShortcutsDialog::filter(const QString& text) {
    for (int i = 0; i < m_list->topLevelItemCount(); ++i) {
        QTreeWidgetItem* section = m_list->topLevelItem(i);
        section->setHidden(true);
        for (int row = 0; row < section->childCount(); ++row) {
            QTreeWidgetItem* item = section->child(row);
            const QStringList texts{section->text(0), item->text(0), item->text(1)};
            item->setHidden(texts.filter(text.trimmed(), Qt::CaseInsensitive).isEmpty());
            if (!item->isHidden()) section->setHidden(false);
        }
    }
}

void ShortcutsDialog::collect(const QList<QAction*>& actions, ShortcutList& keys) {
    for (const QAction* action : actions) {
        if (action->menu()) {
            collect(action->menu()->actions(), keys);
        } else if (!action->shortcut().isEmpty()) {
            keys.append({QKeySequence::listToString(action->shortcuts().mid(0, 2), QKeySequence::NativeText),
                         plainTextOf(*action)});
        }
    }
}

void ShortcutsDialog::addAllSections(const QList<QAction*>& actions, const PresenterMode& presenter) {
    ShortcutList presenterKeys;
    for (const PresenterMode::Shortcut& key : presenter.shortcuts()) {
        const bool isListed = presenter.isPresenting() ? presenter.isShortcutActive(key) : key.requiredTab.isEmpty();
        if (isListed) presenterKeys.append({QKeySequence(key.key).toString(QKeySequence::NativeText), key.description});
    }

    // The presenter's keys come first while they are in use, and otherwise last.
    if (presenter.isPresenting()) addSection(tr("Presenter mode"), presenterKeys);

    QList<QAction*> menus;
    ShortcutList windowKeys;
    for (QAction* action : actions) {
        if (action->menu()) {
            menus << action;
        } else {
            collect({action}, windowKeys);
        }
    }
    addSection(tr("Window"), windowKeys);

    for (QAction* menu : std::as_const(menus)) {
        ShortcutList keys;
        collect({menu}, keys);
        addSection(plainTextOf(*menu), keys);
    }

    addSection(tr("Topology view"),
               {{tr("Arrow keys"), tr("Select a node or link")},
                {tr("Ctrl+K, Ctrl+Shift+K"), tr("Crash or restart the selected node")},
                {tr("Ctrl+X, Ctrl+H"), tr("Cut or heal the selected link, or all of a node's links")},
                {tr("+, -, 0"), tr("Zoom in, zoom out, fit to view")},
                {tr("Shift+Arrow keys"), tr("Pan the view")}});

    addSection(tr("Lessons"),
               {{tr("1 to 4"), tr("Select an answer")}, {tr("Page Down"), tr("Do it for me, or continue")}});

    addSection(tr("Compare"), {{tr("Page Down"), tr("Go to the next phase, or take the next step")},
                               {tr("Page Up"), tr("Go to the previous fault or phase")},
                               {tr("Ctrl+Shift+H"), tr("Heal all faults")}});

    addSection(tr("Panels"), {{tr("Left, Right"), tr("Previous or next panel, while the tabs have the focus")},
                              {tr("Esc"), tr("Return to the topology view")}});

    addSection(tr("Transaction log"), {{tr("Arrow keys"), tr("Select a node and transaction")},
                                       {tr("Enter"), tr("Go to the time of the cell's last change")},
                                       {tr("+, -, End"), tr("Widen or narrow the cells, follow the latest entry")}});

    addSection(tr("Timeline"), {{tr("Left, Right"), tr("Previous or next marker")},
                                {tr("Home, End"), tr("Go to the start, go to live")},
                                {tr("+, -, 0"), tr("Zoom in, zoom out, fit to view")},
                                {tr("Enter"), tr("Open or close the sequence diagram")}});

    addSection(tr("Sequence diagram"),
               {{tr("Up, Down"), tr("Previous or next row")}, {tr("Home, End"), tr("Go to the start, go to live")}});

    addSection(tr("Charts"),
               {{tr("+, -, 0"), tr("Zoom in, zoom out, reset zoom")}, {tr("Left, Right"), tr("Pan while zoomed in")}});

    addSection(tr("Znodes"), {{tr("Ctrl+F, Ctrl+Shift+F, Ctrl+L"), tr("Filter, search the subtree, enter a path")},
                              {tr("F8, Shift+F8"), tr("Next or previous difference between two nodes")}});

    if (!presenter.isPresenting()) addSection(tr("Presenter mode"), presenterKeys);
}

void ShortcutsDialog::addSection(const QString& title, const ShortcutList& keys) {
    auto* section = new QTreeWidgetItem(m_list, {title});
    section->setFont(0, ui::uiFont(ui::FontSize::Body, true));
    for (const auto& [key, meaning] : keys)
        section->addChild(new QTreeWidgetItem({meaning, key}));
    section->setExpanded(true);
}

}  // namespace qs::window

#include "moc_shortcuts_dialog.cpp"
