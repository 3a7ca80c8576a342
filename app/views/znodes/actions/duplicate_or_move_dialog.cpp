#include "app/views/znodes/actions/duplicate_or_move_dialog.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

#include "app/common/plain_text.h"
#include "app/model/clients/gui_client.h"
#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

DuplicateOrMoveDialog::DuplicateOrMoveDialog(Operation purpose, const std::string& path, const tree::Tree& tree,
                                             TreeReader reader, QWidget* parent)
    : QDialog(parent),
      m_purpose(purpose),
      m_path(path),
      m_tree(tree),
      m_destination(std::move(reader), [this] { replan(); }),
      m_target(named(new QLineEdit(this), u"targetPath"_s)),
      m_hint(named(wrappingLabel(this), u"targetHint"_s)) {
    const QString from = QString::fromStdString(path);
    const bool moves = purpose == Operation::Move;
    setWindowTitle(moves ? tr("Move %1").arg(abbreviated(from)) : tr("Duplicate %1").arg(abbreviated(from)));
    m_target->setText(moves ? from : from + u"-copy"_s);
    auto* buttons = makeDialogButtons(this);
    m_confirmButton = named(buttons->addButton(moves ? tr("&Move") : tr("&Duplicate"), QDialogButtonBox::AcceptRole),
                            u"targetConfirm"_s);
    auto* form = new QFormLayout(this);
    form->addRow(tr("New &path"), m_target);
    form->addRow(QString(), m_hint);
    form->addRow(buttons);
    connect(m_target, &QLineEdit::textChanged, this, &DuplicateOrMoveDialog::lookUpTarget);
    resize(460, 160);
    lookUpTarget();
}

std::string DuplicateOrMoveDialog::targetPath() const {
    return m_target->text().trimmed().toStdString();
}

QString DuplicateOrMoveDialog::validationError() const {
    const std::string path = targetPath();
    if (const char* bad = tree::validatePath(path)) return tr("Invalid path: %1.").arg(QString::fromUtf8(bad));
    const tree::Tree* existing = m_destination.tree();
    if (!existing) return m_destination.error();
    if (existing->find(path)) return tr("This znode already exists.");
    if (path.starts_with(m_path + "/")) return tr("The new path cannot be inside the source subtree.");
    if (!existing->find(tree::parentPath(path))) return tr("The parent znode does not exist.");
    return {};
}

void DuplicateOrMoveDialog::lookUpTarget() {
    m_destination.clear();
    replan();
    if (validationError().isEmpty())
        m_destination.start(
            targetPath(), [](const std::string&) { return false; }, false);
}

void DuplicateOrMoveDialog::replan() {
    m_plan.clear();
    const bool moves = m_purpose == Operation::Move;
    if (m_destination.tree() && validationError().isEmpty()) {
        m_plan.submit(isLargeSubtree(m_tree, m_path), [moves, tree = m_tree, path = m_path, to = targetPath()] {
            return moves ? planMove(tree, path, to)
                         : planCreation(subtreeOf(tree, path), to, tree::Tree(),
                                        {false, EphemeralPolicy::MakePersistent});
        });
    }
    showPlan();
}

void DuplicateOrMoveDialog::showPlan() {
    const QString error = validationError();
    const bool moves = m_purpose == Operation::Move;
    const std::optional<WritePlan>& plan = m_plan.result();
    m_confirmButton->setEnabled(plan && !plan->requests.empty());
    if (!plan) {
        m_hint->setText(error.isEmpty() ? tr("Scanning znodes...") : error);
    } else if (plan->requests.empty()) {
        m_hint->setText(
            tr("An atomic move supports at most 250 persistent znodes with the open ACL. Duplicate this subtree and "
               "delete the original instead."));
    } else {
        m_hint->setText(
            moves ? tr("%n znode(s) will be moved atomically in one transaction, with new zxids and versions.", nullptr,
                       plan->createCount)
                  : tr("%n znode(s) will be created. Ephemeral znodes become persistent.", nullptr, plan->createCount));
        m_confirmButton->setToolTip(GuiClient::requestPreviewText(plan->requests.front()));
    }
}

}  // namespace qs::app

#include "moc_duplicate_or_move_dialog.cpp"
