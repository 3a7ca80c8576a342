#include "app/gui/views/znodes/actions/delete_dialog.h"

#include <QLineEdit>
#include <QPushButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/model/clients/gui_client.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

QString atomicityText(const model::WritePlan& plan) {
    if (plan.deleteCount == 1) return DeleteDialog::tr("The znode is deleted only if its version has not changed.");
    if (plan.isAtomic()) {
        return DeleteDialog::tr(
            "The znodes are deleted in one transaction. If any of them has changed, none are deleted.");
    }
    return DeleteDialog::tr(
        "There are too many znodes to delete atomically, so the deletion uses %n transaction(s), children first. An "
        "error stops the deletion, and znodes that were already deleted are not restored.",
        nullptr, static_cast<int>(plan.requests.size()));
}

}  // namespace

DeleteDialog::DeleteDialog(const QStringList& paths, const model::WritePlan& plan, QWidget* parent)
    : FormDialog({}, {}, parent) {
    setWindowTitle(tr("Delete"));
    constexpr int MaxListedNames = 5;
    QString names = paths.mid(0, MaxListedNames).join(u", "_s);
    const auto others = static_cast<int>(paths.size()) - MaxListedNames;
    if (others > 0) names = tr("%1 and %n more znode(s)", nullptr, others).arg(names);

    const int descendants = plan.deleteCount - static_cast<int>(paths.size());
    const QString pattern =
        descendants <= 0 ? tr("Delete %1?") : tr("Delete %1 and %n descendant(s)?", nullptr, descendants);
    auto* question = ui::named(ui::wrappingLabel(pattern.arg(names), this), u"deleteQuestion"_s);
    m_form->addRow(ui::withFont(question, ui::FontSize::Caption, QFont::Bold));
    m_form->addRow(ui::wrappingLabel(tr("%1 A committed deletion cannot be undone.").arg(atomicityText(plan)), this));

    QPushButton* confirm = addAcceptButton(u"deleteConfirm"_s, tr("&Delete"));
    QPushButton* cancel = m_buttons->button(QDialogButtonBox::Cancel);
    confirm->setToolTip(model::GuiClient::requestPreviewText(plan.requests.front()));
    confirm->setAutoDefault(false);
    if (plan.deleteCount < TypedConfirmationThreshold) {
        cancel->setDefault(true);
        cancel->setFocus();
        return;
    }

    // Enter triggers Delete, which is disabled until the typed count is correct.
    const QString count = QString::number(plan.deleteCount);
    auto* typed = ui::named(new QLineEdit(this), u"deleteCount"_s);
    m_form->addRow(tr("&Type the number of znodes (%1) to confirm:").arg(count), typed);
    typed->setFocus();
    cancel->setAutoDefault(false);
    confirm->setEnabled(false);
    connect(typed, &QLineEdit::textChanged, confirm, [=] { confirm->setEnabled(typed->text().trimmed() == count); });
}

}  // namespace qs::views

#include "moc_delete_dialog.cpp"
