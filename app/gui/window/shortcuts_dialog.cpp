#include "app/gui/window/shortcuts_dialog.h"

#include <QGridLayout>
#include <QMenu>
#include <QRegularExpression>
#include <QVBoxLayout>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/stable_scroll_area.h"
#include "app/gui/window/presenter_mode.h"

namespace qs::window {

ShortcutsDialog::ShortcutsDialog(QWidget* parent) : FormDialog(tr("Keyboard shortcuts"), {}, parent) {
    auto* body = new QWidget;
    m_column = new QVBoxLayout(body);
    m_column->setSpacing(4);

    auto* scroll = new ui::StableScrollArea(this);
    scroll->setWidget(body);
    scroll->setFocusPolicy(Qt::StrongFocus);  // Accept keyboard focus so that the arrow keys scroll the list.
    scroll->setFocus();

    m_form->addRow(scroll);

    const int em = fontMetrics().height();
    setInitialSize({em * 36, em * 36});
}

void ShortcutsDialog::collect(const QList<QAction*>& actions, ShortcutList& keys) {
    for (const QAction* action : actions) {
        if (action->menu()) {
            collect(action->menu()->actions(), keys);
        } else if (!action->shortcut().isEmpty()) {
            // Remove the mnemonic: the ampersand or, in a title like "简体中文(&C)", the parenthesized suffix.
            QString text = action->text();
            text.remove(QRegularExpression(QStringLiteral("\\(&\\w\\)"))).remove(u'&');
            keys.append({QKeySequence::listToString(action->shortcuts().mid(0, 2), QKeySequence::NativeText), text});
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

    ShortcutList menuKeys;
    collect(actions, menuKeys);
    addSection(tr("Window"), menuKeys);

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
    auto* heading = new ui::Label(title, this);
    QFont bold = heading->font();
    bold.setBold(true);
    heading->setFont(bold);
    heading->setContentsMargins(0, 8, 0, 2);
    m_column->addWidget(heading);

    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(20);
    grid->setColumnMinimumWidth(0, fontMetrics().horizontalAdvance(QStringLiteral("Ctrl+Left, Ctrl+Right")));
    grid->setColumnStretch(1, 1);

    for (const auto& [key, meaning] : keys) {
        const int row = grid->rowCount();
        ui::Label* what = ui::wrappingLabel(meaning, this);
        grid->addWidget(new ui::Label(key, this), row, 0, Qt::AlignTop);
        grid->addWidget(what, row, 1);
    }
    m_column->addLayout(grid);
}

}  // namespace qs::window

#include "moc_shortcuts_dialog.cpp"
