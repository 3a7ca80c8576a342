#include "app/gui/views/znodes/actions/delete_dialog.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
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
    : QDialog(parent), m_count(plan.deleteCount) {
    setWindowTitle(tr("Delete"));

    constexpr int MaxListedNames = 5;
    QString names = paths.mid(0, MaxListedNames).join(u", "_s);
    const auto others = static_cast<int>(paths.size()) - MaxListedNames;
    if (others > 0) names = tr("%1 and %n more znode(s)", nullptr, others).arg(names);

    const int descendants = m_count - static_cast<int>(paths.size());
    const QString pattern =
        descendants <= 0 ? tr("Delete %1?") : tr("Delete %1 and %n descendant(s)?", nullptr, descendants);
    auto* question = ui::named(ui::wrappingLabel(pattern.arg(names), this), u"deleteQuestion"_s);
    QFont bold = question->font();
    bold.setBold(true);
    question->setFont(bold);

    auto* how = ui::wrappingLabel(tr("%1 A committed deletion cannot be undone.").arg(atomicityText(plan)), this);
    auto* column = ui::vbox(this, {question, how});

    if (m_count >= TypedConfirmationThreshold) {
        auto* ask = new ui::Label(tr("&Type the number of znodes (%1) to confirm:").arg(m_count), this);
        m_typed = ui::named(new QLineEdit(this), u"deleteCount"_s);
        ask->setBuddy(m_typed);
        column->addWidget(ask);
        column->addWidget(m_typed);
        connect(m_typed, &QLineEdit::textChanged, this, &DeleteDialog::validate);
    }

    auto* buttons = ui::makeDialogButtons(this);
    m_delete = ui::named(buttons->addButton(tr("&Delete"), QDialogButtonBox::AcceptRole), u"deleteConfirm"_s);
    m_delete->setToolTip(model::GuiClient::requestPreviewText(plan.requests.front()));
    m_delete->setAutoDefault(false);

    // If the user must type the znode count to confirm, Enter triggers Delete instead of Cancel. Delete is disabled
    // until the count is correct.
    QPushButton* cancel = buttons->button(QDialogButtonBox::Cancel);
    QPushButton* defaultButton = m_typed ? m_delete : cancel;
    cancel->setAutoDefault(!m_typed);
    defaultButton->setDefault(true);

    column->addStretch(1);
    column->addWidget(buttons);
    constexpr int Width = 440;
    resize(Width, column->totalHeightForWidth(Width));
    validate();
}

void DeleteDialog::validate() {
    m_delete->setEnabled(!m_typed || m_typed->text().trimmed() == QString::number(m_count));
}

}  // namespace qs::views

#include "moc_delete_dialog.cpp"
