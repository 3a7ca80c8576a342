#include "app/shell/key_sheet.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QVBoxLayout>

#include "app/shell/presenter_mode.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/screen_room.h"
#include "app/ui/widgets/steady_scroll_area.h"

namespace qs::app {

KeySheet::KeySheet(QWidget* parent) : QDialog(parent) {
    setWindowTitle(tr("Keys"));
    auto* body = new QWidget;
    m_column = new QVBoxLayout(body);
    m_column->setSpacing(4);
    auto* scroll = new SteadyScrollArea(this);
    scroll->setWidget(body);
    scroll->setFocusPolicy(Qt::StrongFocus);  // the arrow keys scroll
    scroll->setFocus();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    auto* column = new QVBoxLayout(this);
    column->addWidget(scroll, 1);
    column->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    const int em = fontMetrics().height();
    resize(QSize(em * 34, em * 36).boundedTo(roomOnScreen(*this)));
}

void KeySheet::collect(const QList<QAction*>& actions, KeyList& keys) {
    for (const QAction* action : actions) {
        if (action->menu()) {
            collect(action->menu()->actions(), keys);
        } else if (!action->shortcut().isEmpty()) {
            // Removes the mnemonic: the ampersand or, in a title like "简体中文(&C)", the whole bracket.
            QString text = action->text();
            text.remove(QRegularExpression(QStringLiteral("\\(&\\w\\)"))).remove(u'&');
            keys.append({action->shortcut().toString(QKeySequence::NativeText), text});
        }
    }
}

void KeySheet::addAllKeys(const QMenuBar& menus, const PresenterMode& presenter) {
    KeyList presenterKeys;
    for (const PresenterMode::Key& key : presenter.keys())
        if (presenter.isOn() ? presenter.acts(key) : key.workspace.isEmpty())
            presenterKeys.append({QKeySequence(key.key).toString(QKeySequence::NativeText), key.meaning});
    if (presenter.isOn()) addKeys(tr("In presenter mode"), presenterKeys);
    KeyList menuKeys;
    collect(menus.actions(), menuKeys);
    addKeys(tr("In the menus"), menuKeys);
    addKeys(tr("In the picture"), {{tr("Arrow keys"), tr("choose a node or a link")},
                                   {tr("Ctrl+K, Ctrl+Shift+K"), tr("crash or restart the chosen node")},
                                   {tr("Ctrl+X, Ctrl+H"), tr("cut or heal the chosen link, or all links of the node")},
                                   {tr("+, -, 0"), tr("zoom in, zoom out, the whole picture")},
                                   {tr("Shift+Arrow keys"), tr("move the picture")}});
    addKeys(tr("In a lesson"),
            {{tr("1 to 4"), tr("choose that answer")}, {tr("Page Down"), tr("do the task for me, or go on")}});
    addKeys(tr("In the rail"), {{tr("Up, Down"), tr("the panel above, the one below")},
                                {tr("Enter"), tr("open it, close it")},
                                {tr("Shift+click"), tr("open it below the open panel")},
                                {tr("Esc"), tr("from a panel back to the picture")}});
    addKeys(tr("In the logs"), {{tr("Arrow keys"), tr("choose a node and a transaction")},
                                {tr("Enter"), tr("show the moment of the last thing that became true there")},
                                {tr("+, -, End"), tr("wider, narrower; follow the newest")}});
    addKeys(tr("In the time band"), {{tr("Left, Right"), tr("the mark before, the next one")},
                                     {tr("Home, End"), tr("the begin of the run, the present")},
                                     {tr("Enter"), tr("all lanes, and closes them again")}});
    addKeys(tr("In the lanes of the timeline"),
            {{tr("Left, Right"), tr("the event before and after it in the lane")},
             {tr("Ctrl+Left, Ctrl+Right"), tr("its cause, and what it caused")},
             {tr("Enter"), tr("show its moment in all views")},
             {tr("+, -, Home, End"), tr("zoom; the begin of the run; follow its end")}});
    addKeys(tr("In the charts"), {{tr("+, -, 0"), tr("zoom in, zoom out, end the zoom")},
                                  {tr("Left, Right"), tr("earlier, later, while zoomed")}});
    addKeys(tr("In the znodes"), {{tr("Ctrl+F, Ctrl+Shift+F, Ctrl+L"), tr("filter here, search below, type a path")},
                                  {tr("F8, Shift+F8"), tr("next and previous difference of two nodes")}});
    if (!presenter.isOn()) addKeys(tr("In presenter mode"), presenterKeys);
}

void KeySheet::addKeys(const QString& title, const KeyList& keys) {
    auto* head = new Label(title, this);
    QFont bold = head->font();
    bold.setBold(true);
    head->setFont(bold);
    head->setContentsMargins(0, 8, 0, 2);
    m_column->addWidget(head);
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(20);
    grid->setColumnMinimumWidth(0, fontMetrics().horizontalAdvance(QStringLiteral("Ctrl+Left, Ctrl+Right")));
    grid->setColumnStretch(1, 1);
    for (const auto& [key, meaning] : keys) {
        const int row = grid->rowCount();
        auto* what = new Label(meaning, this);
        what->setWordWrap(true);
        grid->addWidget(new Label(key, this), row, 0, Qt::AlignTop);
        grid->addWidget(what, row, 1);
    }
    m_column->addLayout(grid);
}

}  // namespace qs::app

#include "moc_key_sheet.cpp"
