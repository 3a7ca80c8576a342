#include "app/gui/views/znodes/editor/side_by_side.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QSplitter>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/editor/znode_data_edit.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

/// Uses hex if text could hide a difference, such as an invalid byte.
DataDisplayOptions commonDisplayOptions(const std::string& a, const std::string& b) {
    if (!isEditableText(a) || !isEditableText(b)) return {.format = DataFormat::Hex};
    return {.format = DataFormat::Text, .isPrettyPrinted = isSingleLineJson(a) && isSingleLineJson(b)};
}

QWidget* makeValuePane(const TitledZnodeData& value, const DataDisplayOptions& view, const QString& name) {
    auto* pane = new QWidget;
    auto* edit = ui::named(new ZnodeDataEdit(pane), name);
    edit->setAccessibleName(value.title);
    edit->setReadOnly(true);
    edit->showBytes(value.bytes, view);

    ui::vbox(pane, ui::NoMargins, {ui::wrappingLabel(value.title, pane), {edit, 1}});
    return pane;
}

}  // namespace

void showSideBySide(const std::string& path, const TitledZnodeData& left, const TitledZnodeData& right,
                    QWidget* parent) {
    auto* dialog = new QDialog(parent);
    dialog->setWindowTitle(QCoreApplication::translate("SideBySide", "Compare %1").arg(abbreviated(toQString(path))));

    const DataDisplayOptions view = commonDisplayOptions(left.bytes, right.bytes);
    auto* panes = new QSplitter(dialog);
    ui::addPanes(*panes, {{makeValuePane(left, view, u"comparedLeft"_s), 1},
                          {makeValuePane(right, view, u"comparedRight"_s), 1}});

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, dialog);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    ui::vbox(dialog, {{panes, 1}, buttons});
    dialog->resize(900, 480);
    ui::openDialog(dialog);
}

}  // namespace qs::views
