#include "app/views/znodes/actions/import_dialog.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <utility>

#include "app/common/plain_text.h"
#include "app/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

QStringList differenceLines(const model::SubtreeImport& copy) {
    constexpr qsizetype MaxLines = 1000;
    constexpr qsizetype MaxLineLength = 1000;
    const auto& differences = copy.plan().differences;

    QStringList lines;
    for (auto each = differences.begin(); each != differences.end() && lines.size() < MaxLines; ++each)
        lines << abbreviated(model::differenceText(each->second), MaxLineLength);

    const int omitted = static_cast<int>(std::ssize(differences) - lines.size());
    if (omitted > 0)
        lines << ImportDialog::tr("Not shown: %1 more. 'quorumscope znode import' lists all differences.").arg(omitted);
    return lines + model::uncheckedLines(copy.file());
}

ImportDialog::ImportDialog(model::SubtreeFile file, const std::string& target, model::TreeReader reader,
                           model::EnsembleAccess access, QWidget* parent)
    : QDialog(parent),
      m_file(std::make_shared<model::SubtreeFile>(std::move(file))),
      m_suggestedTarget(QString::fromStdString(target)),
      m_access(access),
      m_destination(std::move(reader), [this] { replan(); }),
      m_target(ui::named(new QLineEdit(m_suggestedTarget, this), u"importTarget"_s)),
      m_overwrite(
          ui::named(new QCheckBox(tr("&Overwrite the data and ACLs of existing znodes"), this), u"importOverwrite"_s)),
      m_ephemerals(ui::named(new QCheckBox(tr("Import &ephemerals as persistent instead of skipping them"), this),
                             u"importEphemerals"_s)),
      m_summary(ui::named(ui::wrappingLabel(this), u"importSummary"_s)),
      m_differences(ui::named(new QPlainTextEdit(this), u"importDifferences"_s)) {
    m_differences->setReadOnly(true);
    m_differences->setTabChangesFocus(true);
    m_differences->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);

    setWindowTitle(tr("Import znodes"));
    auto* from = ui::wrappingLabel(tr("%n znode(s) from %1", nullptr, static_cast<int>(m_file->znodes.size()))
                                       .arg(QString::fromStdString(m_file->rootPath)),
                                   this);
    auto* buttons = ui::makeDialogButtons(this);
    m_import = ui::named(buttons->addButton(tr("&Import"), QDialogButtonBox::AcceptRole), u"importConfirm"_s);
    auto* form = new QFormLayout(this);
    form->addRow(tr("From"), from);
    form->addRow(tr("Target &znode"), m_target);
    form->addRow(QString(), m_overwrite);
    form->addRow(QString(), m_ephemerals);
    form->addRow(QString(), m_summary);
    form->addRow(tr("&Differences"), m_differences);
    form->addRow(buttons);

    const auto withdrawConfirmation = [this] { m_isConfirmed = false; };
    connect(this, &QDialog::rejected, this, withdrawConfirmation);
    connect(m_target, &QLineEdit::textChanged, this, withdrawConfirmation);
    connect(m_overwrite, &QCheckBox::toggled, this, withdrawConfirmation);
    connect(m_ephemerals, &QCheckBox::toggled, this, withdrawConfirmation);
    connect(m_target, &QLineEdit::textChanged, this, &ImportDialog::lookUpTarget);
    connect(m_overwrite, &QCheckBox::toggled, this, &ImportDialog::replan);
    connect(m_ephemerals, &QCheckBox::toggled, this, &ImportDialog::replan);
    resize(620, 380);
    lookUpTarget();
}

ImportDialog::~ImportDialog() {
    destroyAsync(std::move(m_file));
}

std::string ImportDialog::targetPath() const {
    // The name of an exported znode may end with a space.
    const QString text = m_target->text();
    return (text == m_suggestedTarget ? text : text.trimmed()).toStdString();
}

void ImportDialog::accept() {
    m_isConfirmed = true;
    lookUpTarget();
}

QString ImportDialog::validationError() const {
    const std::string path = targetPath();
    if (const char* bad = tree::validatePath(path)) return tr("Invalid path: %1.").arg(QString::fromUtf8(bad));
    if (m_access.reserves(path)) return tr("/zookeeper is reserved for the server.");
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
            for (const model::SubtreeZnode& znode : m_file->znodes)
                m_filePaths.insert(znode.path);
        return m_filePaths.contains(model::relativePath(target, path));
    };
    if (validationError().isEmpty()) m_destination.start(targetPath(), isInFile);
}

void ImportDialog::replan() {
    m_plan.clear();
    const auto ephemerals =
        m_ephemerals->isChecked() ? model::EphemeralPolicy::MakePersistent : model::EphemeralPolicy::Skip;
    const model::ImportOptions options{targetPath(), m_access, m_overwrite->isChecked(), ephemerals};
    showPlan();
    if (m_destination.tree() && validationError().isEmpty()) {
        m_plan.submit(m_file->znodes.size() > model::LargeSubtreeZnodeCount,
                      [file = m_file, tree = *m_destination.tree(), options] {
                          return model::SubtreeImport(file, tree, options);
                      });
    }
}

void ImportDialog::showPlan() {
    const std::optional<model::SubtreeImport>& copy = m_plan.result();
    const bool hasWork = copy && !copy->plan().steps.empty();
    m_import->setEnabled(hasWork);
    if (!copy) {
        const QString error = validationError();
        m_differences->clear();
        m_differences->setPlaceholderText({});
        return m_summary->setText(error.isEmpty() ? tr("Scanning znodes...") : error);
    }

    const model::ImportPlan& plan = copy->plan();
    const int skipped = static_cast<int>(m_file->znodes.size()) - plan.createCount - plan.updateCount;
    m_summary->setText(tr("Znodes to create: %1, to change: %2, to skip: %3.")
                           .arg(plan.createCount)
                           .arg(plan.updateCount)
                           .arg(skipped));
    m_differences->setPlaceholderText(tr("No differences from the source are expected."));
    m_differences->setPlainText(differenceLines(*copy).join(u'\n'));

    if (std::exchange(m_isConfirmed, false) && hasWork) QDialog::accept();
}

}  // namespace qs::views

#include "moc_import_dialog.cpp"
