#include "app/gui/ui/widgets/builders.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPainter>
#include <QScreen>
#include <QSplitter>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QToolButton>

#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/icons.h"
#include "engine/base/check.h"

namespace qs::ui {

namespace {

template <class Box>
Box* withItems(Box* box, std::initializer_list<BoxItem> items) {
    for (const BoxItem& item : items) {
        if (item.widget) {
            box->addWidget(item.widget, item.stretch, item.alignment);
        } else if (item.layout) {
            box->addLayout(item.layout, item.stretch);
        } else {
            QS_CHECK(item.isSpacer);
            box->addStretch(item.stretch);
        }
    }
    return box;
}

void showMessageBox(QMessageBox::Icon icon, QWidget* parent, const QString& title, const QString& text) {
    auto* box = new QMessageBox(icon, title, text, QMessageBox::Ok, parent);
    box->setTextFormat(Qt::PlainText);
    openDialog(box);
}

}  // namespace

Label* wrappingLabel(const QString& text, QWidget* parent) {
    auto* label = new Label(text, parent);
    label->setWordWrap(true);
    return label;
}

Label* wrappingLabel(QWidget* parent) {
    return wrappingLabel({}, parent);
}

QToolButton* makeToolButton(const QString& name, const QString& text, const QString& toolTip, QWidget* parent) {
    auto* button = named(new QToolButton(parent), name);
    button->setText(text);
    button->setToolTip(toolTip);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

void openMenuOnPress(QToolButton& button) {
    button.setPopupMode(QToolButton::InstantPopup);
    QObject::disconnect(&button, &QToolButton::pressed, &button, nullptr);
    QObject::connect(&button, &QToolButton::pressed, &button, [&button] {
        QMenu* menu = button.menu();
        if (!menu) return;

        button.setDown(false);
        menu->setNoReplayFor(&button);  // A second click closes the menu.
        const QRect box(button.mapToGlobal(QPoint()), button.size());
        menu->popup(box.bottomLeft());

        // The height is known only now, because a menu may fill itself when it opens.
        const int topIfAbove = box.top() - menu->height();
        const bool coversButton = menu->y() < box.bottom();
        if (coversButton && topIfAbove >= button.screen()->availableGeometry().top()) menu->move(menu->x(), topIfAbove);
    });
}

QMenu* addMenuTo(QToolButton& button) {
    auto* menu = new QMenu(&button);
    menu->setToolTipsVisible(true);
    button.setMenu(menu);
    openMenuOnPress(button);
    return menu;
}

QAction* addCheckableAction(QMenu& menu, const QString& text, bool isChecked,
                            const std::function<void()>& onTriggered) {
    QAction* action = menu.addAction(text, &menu, onTriggered);
    action->setCheckable(true);
    action->setChecked(isChecked);
    return action;
}

void showActionsInContextMenu(QAbstractScrollArea& view) {
    view.setContextMenuPolicy(Qt::CustomContextMenu);
    QObject::connect(&view, &QWidget::customContextMenuRequested, &view, [&view](QPoint position) {
        if (view.actions().isEmpty()) return;

        auto* menu = new QMenu(&view);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(view.actions());
        menu->popup(view.viewport()->mapToGlobal(position));
    });
}

QDialogButtonBox* makeDialogButtons(QDialog* dialog) {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    return buttons;
}

void openDialog(QDialog* dialog, const std::function<void()>& onAccepted) {
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (onAccepted) QObject::connect(dialog, &QDialog::accepted, dialog, onAccepted);
    dialog->open();
}

void showWarning(QWidget* parent, const QString& title, const QString& text) {
    showMessageBox(QMessageBox::Warning, parent, title, text);
}

void showInformation(QWidget* parent, const QString& title, const QString& text) {
    showMessageBox(QMessageBox::Information, parent, title, text);
}

void openConfirmation(QMessageBox* box) {
    box->setDefaultButton(QMessageBox::Cancel);
    openDialog(box);
}

QPushButton* askToConfirm(QWidget* parent, const QString& name, const QString& title, const QString& text,
                          const QString& buttonText) {
    auto* box = named(new QMessageBox(QMessageBox::Question, title, text, QMessageBox::Cancel, parent), name);
    box->setTextFormat(Qt::PlainText);
    QPushButton* button = box->addButton(buttonText, QMessageBox::DestructiveRole);
    openConfirmation(box);
    return button;
}

void setUpFilterField(QLineEdit& field, const QString& placeholder, const QString& accessibleName) {
    field.setPlaceholderText(placeholder);
    field.setAccessibleName(accessibleName.isEmpty() ? placeholder : accessibleName);
    field.setClearButtonEnabled(true);
    field.addAction(lineIcon(Icon::Search), QLineEdit::LeadingPosition);
}

void setUpPlainTable(QTableView& table, QAbstractItemView::SelectionMode selectionMode) {
    table.setFrameShape(QFrame::NoFrame);
    table.setShowGrid(false);
    table.verticalHeader()->hide();
    table.setTabKeyNavigation(false);
    table.setSelectionMode(selectionMode);
    table.setWordWrap(false);

    QHeaderView* header = table.horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setHighlightSections(false);

    // Qt would keep the height of the header.
    onFontChange(header, [header] {
        header->headerDataChanged(Qt::Horizontal, 0, 0);
        emit header->geometriesChanged();
    });
}

void padCells(QAbstractItemView& view) {
    class PaddedCellDelegate : public QStyledItemDelegate {
    public:
        using QStyledItemDelegate::QStyledItemDelegate;
        QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
            return QStyledItemDelegate::sizeHint(option, index) + QSize(scaled(16), scaled(8));
        }
    };
    view.setItemDelegate(new PaddedCellDelegate(&view));
}

void setUpSummaryTable(QTableView& table) {
    constexpr int MaxRowsShown = 5;
    constexpr int RowHeight = 36;
    setUpPlainTable(table, QAbstractItemView::NoSelection);
    table.setEditTriggers(QAbstractItemView::NoEditTriggers);
    table.setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table.setProperty(RuledProperty, true);

    const auto fit = [=, &table] {
        const int rows = std::min(table.model()->rowCount(), MaxRowsShown);
        table.verticalHeader()->setDefaultSectionSize(scaled(RowHeight));
        table.setFixedHeight(table.horizontalHeader()->sizeHint().height() + rows * scaled(RowHeight));
    };
    fit();
    QObject::connect(table.horizontalHeader(), &QHeaderView::geometriesChanged, &table, fit);
    QObject::connect(table.verticalHeader(), &QHeaderView::sectionCountChanged, &table, fit);
}

QHBoxLayout* hbox(std::initializer_list<BoxItem> items) {
    return withItems(new QHBoxLayout, items);
}

QHBoxLayout* hbox(QWidget* owner, QMargins margins, std::initializer_list<BoxItem> items) {
    auto* row = new QHBoxLayout(owner);
    row->setContentsMargins(margins);
    return withItems(row, items);
}

QVBoxLayout* vbox(QWidget* owner, QMargins margins, std::initializer_list<BoxItem> items) {
    QVBoxLayout* column = vbox(owner, items);
    column->setContentsMargins(margins);
    return column;
}

QVBoxLayout* vbox(QWidget* owner, std::initializer_list<BoxItem> items) {
    return withItems(new QVBoxLayout(owner), items);
}

void addPanes(QSplitter& splitter, std::initializer_list<BoxItem> panes) {
    splitter.setChildrenCollapsible(false);
    for (const BoxItem& pane : panes) {
        splitter.addWidget(pane.widget);
        if (pane.stretch != 0) splitter.setStretchFactor(splitter.indexOf(pane.widget), pane.stretch);
    }
}

void addEdgeLine(QWidget* widget, Qt::Edge edge, QPalette::ColorRole background) {
    onEvent(widget, QEvent::Paint, [=] {
        QPainter p(widget);
        QRect area = widget->rect();
        if (background != QPalette::NoRole) p.fillRect(area, widget->palette().color(background));

        if (edge == Qt::LeftEdge) area.setWidth(1);
        if (edge == Qt::TopEdge) area.setHeight(1);
        if (edge == Qt::BottomEdge) area.setTop(area.bottom());
        p.fillRect(area, widget->palette().color(QPalette::Mid));
    });
}

void keepSpaceWhenHidden(QWidget& widget) {
    QSizePolicy policy = widget.sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    widget.setSizePolicy(policy);
}

}  // namespace qs::ui
