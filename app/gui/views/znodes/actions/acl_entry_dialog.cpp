#include "app/gui/views/znodes/actions/acl_entry_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::views {

using namespace Qt::StringLiterals;

constexpr qsizetype MaxUserLength = 200;

AclEntryDialog::AclEntryDialog(QWidget* parent, const QString& user)
    : FormDialog(
          user.isEmpty() ? tr("Add an entry") : tr("Change a password"),
          user.isEmpty()
              ? tr("You can choose its permissions in the table afterward. To replace a password, use "
                   "Change password instead.")
              : tr("%1 gets the new password for this znode when you save the ACL. The permissions stay the same.")
                    .arg(abbreviated(user, MaxUserLength)),
          parent),
      m_kind(ui::named(new QComboBox, u"aclKind"_s)),
      m_user(ui::named(new QLineEdit(user), u"aclUser"_s)),
      m_password(ui::named(new QLineEdit, u"aclPassword"_s)),
      m_address(ui::named(new QLineEdit, u"aclAddress"_s)),
      m_text(ui::named(new QLineEdit, u"aclText"_s)) {
    m_kind->addItems({tr("A user with a password (digest)"), tr("An IP address or network (ip)"), tr("Anyone (world)"),
                      tr("The users you are signed in as (auth)"), tr("Entries in the syntax of zkCli")});
    m_password->setEchoMode(QLineEdit::Password);
    m_password->setPlaceholderText(tr("The ACL stores only its hash"));
    m_address->setPlaceholderText(u"10.0.0.0/8"_s);
    m_text->setPlaceholderText(u"ip:127.0.0.1:cdrwa,world:anyone:r"_s);

    m_form->addRow(tr("&Who"), m_kind);
    m_form->labelForField(m_kind)->setMinimumWidth(ui::scaled(80));  // The fields stay in place for every kind.
    m_form->addRow(tr("&User"), m_user);
    auto* reveal = new QCheckBox(tr("&Show"));
    connect(reveal, &QCheckBox::toggled, this,
            [this](bool isOn) { m_password->setEchoMode(isOn ? QLineEdit::Normal : QLineEdit::Password); });
    QLayout* passwordRow = ui::hbox({{m_password, 1}, reveal});
    passwordRow->setSpacing(12);
    auto* passwordLabel = new ui::Label(user.isEmpty() ? tr("&Password") : tr("New &password"));
    passwordLabel->setBuddy(m_password);
    passwordLabel->setMinimumHeight(m_password->sizeHint().height());
    m_form->addRow(passwordLabel, passwordRow);
    m_form->addRow(tr("A&ddress"), m_address);
    m_form->addRow(tr("&Entries"), m_text);
    addAcceptButton(u"aclAddEntry"_s, user.isEmpty() ? tr("&Add") : tr("&Change"));

    const auto showFields = [=, this](int kind) {
        m_form->setRowVisible(m_user, kind == User && user.isEmpty());
        m_form->setRowVisible(passwordRow, kind == User);
        m_form->setRowVisible(m_address, kind == Address);
        m_form->setRowVisible(m_text, kind == Text);
        setError({});
    };
    connect(m_kind, &QComboBox::currentIndexChanged, this, showFields);
    for (const QLineEdit* field : {m_user, m_password, m_address, m_text})
        connect(field, &QLineEdit::textEdited, this, [this] { setError({}); });
    showFields(User);

    m_form->setRowVisible(m_kind, user.isEmpty());
    setMinimumWidth(ui::scaled(560));
    (user.isEmpty() ? m_user : m_password)->setFocus();
}

TypedAcl AclEntryDialog::typedAcl() const {
    const QString user = m_user->text().trimmed();
    switch (m_kind->currentIndex()) {
        case User: {
            if (user.isEmpty() || user.contains(u':')) return {.error = tr("Enter a user name without colons.")};
            if (m_password->text().isEmpty()) return {.error = tr("Enter a password.")};

            const std::string identity = tree::digestIdentity((user + u':' + m_password->text()).toStdString());
            return {{{tree::AllPermissions, "digest", identity}}};
        }
        case Address:
            return checkedAcl({.perms = std::to_underlying(tree::AclPermission::Read),
                               .scheme = "ip",
                               .id = m_address->text().trimmed().toStdString()});
        case Anyone:
            return parseTypedAcl(u"world:anyone:r"_s);
        case SignedIn:
            return parseTypedAcl(u"auth::cdrwa"_s);
        default:
            return parseTypedAcl(m_text->text());
    }
}

bool AclEntryDialog::hasPermissions() const {
    return m_kind->currentIndex() == Text;
}

void AclEntryDialog::accept() {
    const QString error = typedAcl().error;
    setError(error);
    if (error.isEmpty()) return QDialog::accept();

    // Otherwise, the password would be typed into the user's name.
    if (m_password->isVisible() && !m_user->text().isEmpty() && m_password->text().isEmpty()) m_password->setFocus();
}

}  // namespace qs::views

#include "moc_acl_entry_dialog.cpp"
