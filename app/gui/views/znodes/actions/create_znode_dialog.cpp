#include "app/gui/views/znodes/actions/create_znode_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <limits>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/views/znodes/actions/typed_acl.h"
#include "app/gui/views/znodes/editor/discard_prompt.h"
#include "app/gui/views/znodes/editor/znode_data_edit.h"
#include "app/model/znodes/subtree.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

CreateZnodeDialog::CreateZnodeDialog(const std::string& parentPath, QWidget* parent)
    : RequestDialog(tr("New znode under %1").arg(abbreviated(toQString(parentPath))), {}, parent),
      m_parentPath(parentPath),
      m_name(ui::named(new QLineEdit(this), u"newZnodeName"_s)),
      m_mode(ui::named(new QComboBox(this), u"newZnodeMode"_s)),
      m_ttl(ui::named(new QSpinBox(this), u"newZnodeTtl"_s)),
      m_data(ui::named(new ZnodeDataEdit(this), u"newZnodeData"_s)),
      m_hex(ui::named(new QCheckBox(tr("Data is &hexadecimal"), this), u"newZnodeHex"_s)),
      m_acl(ui::named(new QLineEdit(this), u"newZnodeAcl"_s)),
      m_hint(ui::named(ui::wrappingLabel(this), u"newZnodeHint"_s)),
      m_later(ui::named(new QPushButton(tr("Late&r"), this), u"newZnodeLater"_s)) {
    m_name->setFocus();
    m_name->setPlaceholderText(tr("name, or a/b"));
    m_name->setToolTip(tr("Enter a/b to create b under the existing znode a"));
    fillModes();
    m_ttl->setRange(1, std::numeric_limits<int>::max());
    m_ttl->setValue(5000);
    m_ttl->setSuffix(tr(" ms"));
    m_data->setPlaceholderText(tr("data (optional)"));
    m_acl->setPlaceholderText(u"world:anyone:cdrwa"_s);

    m_create = addAcceptButton(u"newZnodeCreate"_s, tr("&Create"));
    m_later->setToolTip(tr("Close this dialog for now. To reopen it, click its path under the tree."));
    m_buttons->addButton(m_later, QDialogButtonBox::ActionRole);
    m_later->hide();
    connect(m_later, &QPushButton::clicked, this, &QWidget::hide);

    m_form->addRow(tr("&Name"), m_name);
    m_form->addRow(tr("&Mode"), m_mode);
    m_form->addRow(tr("Expires &after"), m_ttl);
    m_form->addRow(tr("&Data"), m_data);
    m_form->addRow(QString(), m_hex);
    m_form->addRow(tr("AC&L"), m_acl);
    m_form->addRow(QString(), m_hint);

    connect(m_name, &QLineEdit::textChanged, this, &CreateZnodeDialog::validate);
    connect(m_mode, &QComboBox::currentIndexChanged, this, &CreateZnodeDialog::validate);
    connect(m_ttl, &QSpinBox::valueChanged, this, &CreateZnodeDialog::validate);
    connect(m_data, &ZnodeDataEdit::changed, this, &CreateZnodeDialog::validate);
    connect(m_hex, &QCheckBox::toggled, this, &CreateZnodeDialog::validate);
    connect(m_acl, &QLineEdit::textChanged, this, &CreateZnodeDialog::validate);

    setInitialSize({540, 480});
    validate();
}

void CreateZnodeDialog::fillModes() {
    const auto add = [this](const QString& label, model::CreateMode mode) {
        m_mode->addItem(label, static_cast<int>(mode));
    };

    using enum model::CreateMode;
    add(tr("Persistent: kept until deleted"), Persistent);
    add(tr("Persistent sequential: the leader appends a number"), PersistentSequential);
    add(tr("Ephemeral: deleted when your session ends"), Ephemeral);
    add(tr("Ephemeral sequential"), EphemeralSequential);
    add(tr("Container: deleted after its last child"), Container);
    add(tr("TTL: expires if unmodified and childless"), Ttl);
    add(tr("TTL sequential"), TtlSequential);
}

model::CreateMode CreateZnodeDialog::mode() const {
    return static_cast<model::CreateMode>(m_mode->currentData().toInt());
}

bool CreateZnodeDialog::isSequential() const {
    using enum model::CreateMode;
    return mode() == PersistentSequential || mode() == EphemeralSequential || mode() == TtlSequential;
}

std::string CreateZnodeDialog::path() const {
    return model::childPath(m_parentPath, m_name->text().toStdString());
}

std::optional<std::string> CreateZnodeDialog::data() const {
    return fromDisplayText(m_data->draft().text, {m_hex->isChecked() ? DataFormat::Hex : DataFormat::Text}, {});
}

command::ClientRequest CreateZnodeDialog::request() const {
    return model::createRequest(path(), data().value_or(std::string()), mode(), m_ttl->value(),
                                tree::formatAcl(parseTypedAcl(m_acl->text()).entries));
}

QString CreateZnodeDialog::validationError() const {
    // A sequential znode may have an empty name, in which case the sequence number is the name.
    const std::string checkedPath = isSequential() ? path() + "0000000000" : path();
    if (m_name->text().isEmpty() && !isSequential()) return tr("Enter a name.");
    if (const char* bad = tree::validatePath(checkedPath)) return tr("Invalid path: %1.").arg(QString::fromUtf8(bad));
    if (!data()) return tr("Invalid hex data. Enter two hex digits (0-9, a-f) per byte.");
    return parseTypedAcl(m_acl->text()).error;
}

void CreateZnodeDialog::showFailure(const RequestFailure& failure) {
    m_later->show();
    m_hint->setText(
        (failure.isOutcomeKnown ? tr("\u26a0 Not created: %1.") : tr("\u26a0 May not have been created: %1."))
            .arg(failure.reason));
}

void CreateZnodeDialog::reject() {
    const bool isTyped = !m_name->text().isEmpty() || !m_data->draft().text.isEmpty() || !m_acl->text().isEmpty();
    if (!isTyped) return QDialog::reject();

    askToDiscard(*this, tr("Discard the new znode?"), tr("Your input will be lost."), [this] { QDialog::reject(); });
}

void CreateZnodeDialog::validate() {
    m_ttl->setEnabled(mode() == model::CreateMode::Ttl || mode() == model::CreateMode::TtlSequential);
    m_data->setReadOnly(m_data->isTooLong());

    const QString error = validationError();
    m_create->setEnabled(error.isEmpty());
    m_create->setToolTip(error.isEmpty() ? model::GuiClient::requestPreviewText(request()) : QString());

    if (!error.isEmpty()) {
        m_hint->setText(error);
    } else if (m_data->isTooLong()) {
        m_hint->setText(
            tr("The data is too long to edit, but you can create the znode. Press Ctrl+Z to undo pasting."));
    } else {
        m_hint->setText(isSequential()
                            ? tr("Creates %1 with a 10-digit sequence number appended.").arg(toQString(path()))
                            : tr("Creates %1.").arg(toQString(path())));
    }
}

}  // namespace qs::views

#include "moc_create_znode_dialog.cpp"
