#include "app/views/znodes/actions/import_dialog.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <utility>

#include "app/ui/widgets/builders.h"

namespace qs::app {

using namespace Qt::StringLiterals;

ImportDialog::ImportDialog(SubtreeFile file, const std::string& target, TreeReader reader, QWidget* parent)
    : QDialog(parent),
      m_file(std::make_shared<SubtreeFile>(std::move(file))),
      m_destination(std::move(reader), [this] { replan(); }),
      m_target(named(new QLineEdit(QString::fromStdString(target), this), u"importTarget"_s)),
      m_overwrite(named(new QCheckBox(tr("&Overwrite the data of existing znodes"), this), u"importOverwrite"_s)),
      m_ephemerals(named(new QCheckBox(tr("Import &ephemerals as persistent instead of skipping them"), this),
                         u"importEphemerals"_s)),
      m_summary(named(wrappingLabel(this), u"importSummary"_s)) {
    setWindowTitle(tr("Import znodes"));
    auto* from = wrappingLabel(tr("%n znode(s) from %1", nullptr, static_cast<int>(m_file->znodes.size()))
                                   .arg(QString::fromStdString(m_file->rootPath)),
                               this);
    auto* buttons = makeDialogButtons(this);
    m_import = named(buttons->addButton(tr("&Import"), QDialogButtonBox::AcceptRole), u"importConfirm"_s);
    auto* form = new QFormLayout(this);
    form->addRow(tr("From"), from);
    form->addRow(tr("Target &znode"), m_target);
    form->addRow(QString(), m_overwrite);
    form->addRow(QString(), m_ephemerals);
    form->addRow(QString(), m_summary);
    form->addRow(buttons);
    connect(m_target, &QLineEdit::textChanged, this, &ImportDialog::lookUpTarget);
    connect(m_overwrite, &QCheckBox::toggled, this, &ImportDialog::replan);
    connect(m_ephemerals, &QCheckBox::toggled, this, &ImportDialog::replan);
    resize(520, 240);
    lookUpTarget();
}

ImportDialog::~ImportDialog() {
    destroyAsync(std::move(m_file));
}

std::string ImportDialog::targetPath() const {
    return m_target->text().trimmed().toStdString();
}

QString ImportDialog::validationError() const {
    const std::string path = targetPath();
    if (const char* bad = tree::validatePath(path)) return tr("Invalid path: %1.").arg(QString::fromUtf8(bad));
    if (isReservedPath(path)) return tr("/zookeeper is reserved for the server.");
    if (!m_destination.tree()) return m_destination.error();
    if (path != "/" && !m_destination.tree()->find(tree::parentPath(path))) {
        return tr("The parent znode %1 does not exist.")
            .arg(QString::fromStdString(std::string(tree::parentPath(path))));
    }
    return {};
}

void ImportDialog::lookUpTarget() {
    m_destination.clear();
    replan();
    const auto isInFile = [this, target = targetPath()](const std::string& path) {
        if (m_filePaths.empty())
            for (const SubtreeZnode& znode : m_file->znodes)
                m_filePaths.insert(znode.path);
        return m_filePaths.contains(std::string_view(path).substr(target == "/" ? 0 : target.size()));
    };
    if (validationError().isEmpty()) m_destination.start(targetPath(), isInFile, true);
}

void ImportDialog::replan() {
    m_plan.clear();
    const auto ephemerals = m_ephemerals->isChecked() ? EphemeralPolicy::MakePersistent : EphemeralPolicy::Skip;
    const ImportPolicy policy{m_overwrite->isChecked(), ephemerals};
    if (m_destination.tree() && validationError().isEmpty()) {
        m_plan.submit(m_file->znodes.size() > LargeSubtreeZnodeCount,
                      [file = m_file, to = targetPath(), tree = *m_destination.tree(), policy] {
                          return planCreation(file->znodes, to, tree, policy);
                      });
    }
    showPlan();
}

void ImportDialog::showPlan() {
    const QString error = validationError();
    const std::optional<WritePlan>& plan = m_plan.result();
    m_import->setEnabled(plan && !plan->requests.empty());
    if (!plan) return m_summary->setText(error.isEmpty() ? tr("Scanning znodes...") : error);
    m_summary->setText(tr("Znodes to create: %1, to overwrite: %2, to skip: %3. The import sends %n request(s) and "
                          "stops at the first error.",
                          nullptr, static_cast<int>(plan->requests.size()))
                           .arg(plan->createCount)
                           .arg(plan->updateCount)
                           .arg(plan->skippedCount));
}

}  // namespace qs::app

#include "moc_import_dialog.cpp"
