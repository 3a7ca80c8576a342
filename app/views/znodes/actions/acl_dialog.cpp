#include "app/views/znodes/actions/acl_dialog.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTableWidget>
#include <algorithm>
#include <array>

#include "app/common/plain_text.h"
#include "app/model/clients/gui_client.h"
#include "app/model/store/text.h"
#include "app/model/znodes/client_text.h"
#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"
#include "app/views/znodes/editor/discard_prompt.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

constexpr int SchemeColumn = 0;
constexpr int IdColumn = 1;
constexpr int FirstPerm = 2;
constexpr std::array Perms{tree::AclPermission::Create, tree::AclPermission::Delete, tree::AclPermission::Read,
                           tree::AclPermission::Write, tree::AclPermission::Admin};

/// Returns true if a digest identity has the form "user:HASH" with a Base64 hash, rather than a plain password.
bool isHashed(const std::string& id) {
    const std::size_t colon = id.find(':');
    if (colon == std::string::npos) return false;
    const auto hash = QByteArray::fromStdString(id.substr(colon + 1));
    const auto bytes = QByteArray::fromBase64Encoding(hash, QByteArray::AbortOnBase64DecodingErrors);
    constexpr std::array Lengths{20, 32, 64};  // The digest lengths in bytes of SHA-1, SHA-256 and SHA-512.
    return bytes && std::ranges::find(Lengths, bytes.decoded.size()) != Lengths.end();
}

/// Returns true if the server would accept the entry's identity.
bool hasValidIdentity(const tree::Acl& entry) {
    return entry.scheme == "digest" ? isHashed(entry.id) : entry.scheme == "auth" || !entry.id.empty();
}

bool grants(const tree::Acl& entry, tree::AclPermission perm) {
    return (entry.perms & static_cast<std::int32_t>(perm)) != 0;
}

}  // namespace

QStringList userNamesOf(const QStringList& identities) {
    QStringList out =
        model::toStringList(identities, [](const QString& identity) { return identity.section(u':', 0, 0); });
    out.removeDuplicates();
    return out;
}

AclDialog::AclDialog(const std::string& path, const tree::Znode& znode, QStringList identities, QWidget* parent)
    : RequestDialog(parent),
      m_path(path),
      m_originalAcl(tree::formatAcl(*znode.acl)),
      m_aversion(znode.aversion),
      m_czxid(znode.czxid),
      m_table(ui::named(new QTableWidget(0, FirstPerm + static_cast<int>(Perms.size()), this), u"aclTable"_s)),
      m_user(ui::named(new QLineEdit(this), u"aclUser"_s)),
      m_password(ui::named(new QLineEdit(this), u"aclPassword"_s)),
      m_identities(std::move(identities)),
      m_signInStatus(ui::named(new ui::Label(this), u"aclWho"_s)),
      m_signOut(ui::named(new QPushButton(tr("Sign ou&t"), this), u"aclSignOut"_s)),
      m_hint(ui::named(ui::wrappingLabel(this), u"aclHint"_s)),
      m_errorLabel(ui::named(ui::wrappingLabel(this), u"aclRefusal"_s)),
      m_recursive(ui::named(new QCheckBox(this), u"aclBelow"_s)) {
    setWindowTitle(tr("ACL of %1").arg(abbreviated(QString::fromStdString(path))));
    m_errorLabel->hide();
    m_recursive->hide();
    connect(m_recursive, &QCheckBox::toggled, this, &AclDialog::validate);
    auto* note = ui::wrappingLabel(tr("An ACL applies only to this znode and is not inherited. Deleting this znode "
                                      "requires the Delete permission on its parent."),
                                   this);
    note->setForegroundRole(QPalette::PlaceholderText);
    auto* buttons = ui::makeDialogButtons(this);
    m_save = ui::named(buttons->addButton(tr("&Save"), QDialogButtonBox::AcceptRole), u"aclSave"_s);
    ui::vbox(this, {m_errorLabel,
                    {makeTable(), 1},
                    makePresets(),
                    m_hint,
                    note,
                    m_recursive,
                    makeIdentity(),
                    makeUsers(),
                    buttons});
    connect(m_table, &QTableWidget::itemChanged, this, [this](QTableWidgetItem* item) {
        hashPassword(item->row());
        validate();
    });
    setEntries(*znode.acl);
    resize(620, 400);
}

QWidget* AclDialog::makeTable() {
    m_table->setAccessibleName(tr("ACL entries"));
    m_table->setHorizontalHeaderLabels(
        {tr("Scheme"), tr("Identity"), tr("Create"), tr("Delete"), tr("Read"), tr("Write"), tr("Admin")});
    m_table->verticalHeader()->hide();
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(IdColumn, QHeaderView::Stretch);
    return m_table;
}

QWidget* AclDialog::makePresets() {
    auto* bar = new QWidget(this);
    auto* row = ui::hbox(bar, ui::NoMargins, {});
    const auto button = [&](const QString& text, const QString& name, const QString& acl) {
        auto* b = ui::named(new QPushButton(text, bar), name);
        b->setAutoDefault(false);
        row->addWidget(b);
        b->setToolTip(acl);
        return b;
    };
    auto* add = button(tr("&Add entry"), u"aclAdd"_s, {});
    auto* remove = button(tr("&Remove entry"), u"aclRemove"_s, {});
    row->addStretch(1);
    connect(add, &QPushButton::clicked, this, [this] {
        addEntry({static_cast<std::int32_t>(tree::AclPermission::Read), "ip", ""});
        m_table->editItem(m_table->item(m_table->currentRow(), IdColumn));
    });
    connect(remove, &QPushButton::clicked, this, &AclDialog::removeSelected);
    const std::array<std::pair<QString, const char*>, 3> presets{{{tr("Op&en to all"), "world:anyone:cdrwa"},
                                                                  {tr("Read &only"), "world:anyone:r"},
                                                                  {tr("Only &me"), "auth::cdrwa"}}};
    for (const auto& [title, acl] : presets) {
        auto* preset = button(title, QString::fromLatin1(acl), QString::fromLatin1(acl));
        connect(preset, &QPushButton::clicked, this, [this, text = std::string(acl)] {
            if (const auto parsed = tree::parseAcl(text))
                setEntries(parsed->front().scheme == "auth" ? creatorOnlyAcl() : *parsed);
        });
    }
    return bar;
}

QWidget* AclDialog::makeIdentity() {
    auto* bar = new QWidget(this);
    auto* label = new ui::Label(tr("&User"), bar);
    label->setBuddy(m_user);
    auto* second = new ui::Label(tr("&Password"), bar);
    second->setBuddy(m_password);
    m_password->setEchoMode(QLineEdit::Password);
    m_user->installEventFilter(this);
    m_password->installEventFilter(this);
    auto* add = ui::named(new QPushButton(tr("Add to A&CL"), bar), u"aclAddUser"_s);
    add->setToolTip(tr("The ACL stores a hash of the password"));
    auto* signIn = ui::named(new QPushButton(tr("S&ign in"), bar), u"aclSignIn"_s);
    signIn->setToolTip(tr("Send your requests as this user: %1")
                           .arg(model::GuiClient::requestPreviewText(model::authRequest("USER:PASSWORD"))));
    ui::hbox(bar, ui::NoMargins, {label, m_user, second, m_password, add, signIn});
    const auto refresh = [this, add, signIn] {
        add->setEnabled(hasCredentials());
        signIn->setEnabled(hasCredentials());
    };
    for (QPushButton* button : {add, signIn})
        button->setAutoDefault(false);
    for (const QLineEdit* field : {m_user, m_password})
        connect(field, &QLineEdit::textChanged, this, refresh);
    connect(m_password, &QLineEdit::textChanged, this, &AclDialog::validate);
    connect(signIn, &QPushButton::clicked, this, &AclDialog::signIn);
    connect(add, &QPushButton::clicked, this, &AclDialog::addUser);
    refresh();
    return bar;
}

QWidget* AclDialog::makeUsers() {
    auto* bar = new QWidget(this);
    m_signOut->setAutoDefault(false);
    m_signOut->setToolTip(tr("Close your session and delete its ephemeral znodes"));
    ui::hbox(bar, ui::NoMargins, {{m_signInStatus, 1}, m_signOut});
    connect(m_signOut, &QPushButton::clicked, this, [this] {
        m_identities.clear();
        emit signOutRequested();
        showUsers();
        validate();
    });
    showUsers();
    return bar;
}

void AclDialog::showUsers() {
    m_signInStatus->setText(m_identities.isEmpty()
                                ? tr("Not signed in.")
                                : tr("You are signed in as %1.").arg(userNamesOf(m_identities).join(u", "_s)));
    m_signOut->setEnabled(!m_identities.isEmpty());
}

/// Returns an ACL that grants access only to the signed-in users. The servers expand the auth scheme to every identity
/// of the session, including any with a mistyped password. If a user has signed in with several passwords, the ACL
/// therefore lists each user's latest identity explicitly.
std::vector<tree::Acl> AclDialog::creatorOnlyAcl() const {
    const QStringList users = userNamesOf(m_identities);
    if (users.size() == m_identities.size()) return {{tree::AllPermissions, "auth", ""}};
    std::vector<tree::Acl> out;
    for (const QString& user : users) {
        const auto last = std::find_if(m_identities.rbegin(), m_identities.rend(),
                                       [&user](const QString& identity) { return identity.startsWith(user + u':'); });
        out.push_back({tree::AllPermissions, "digest", last->toStdString()});
    }
    return out;
}

/// Makes Enter in the user and password fields sign in instead of saving.
bool AclDialog::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key != Qt::Key_Return && key != Qt::Key_Enter) return QDialog::eventFilter(watched, event);
    if (hasCredentials()) signIn();
    return true;
}

/// Returns true if a user name and a password have been entered. Signing in or adding the user clears the password, so
/// a double-click acts only once.
bool AclDialog::hasCredentials() const {
    return !m_user->text().isEmpty() && !m_user->text().contains(u':') && !m_password->text().isEmpty();
}

std::string AclDialog::typedCredentials() const {
    return (m_user->text() + u':' + m_password->text()).toStdString();
}

/// Signs in and reports whether the password matches the ACL. The dialog checks this itself, because a server accepts
/// any password at sign-in and compares its hash with ACLs only on later requests.
void AclDialog::signIn() {
    const std::string user = m_user->text().toStdString();
    const std::string typed = typedCredentials();
    const std::string hashed = tree::digestIdentity(typed);
    emit signInRequested(typed);
    m_password->clear();
    const std::vector<tree::Acl> all = entries();
    const auto names = [&](const tree::Acl& entry) {
        return entry.scheme == "digest" && entry.id.starts_with(user + ":");
    };
    const QString who = m_user->text();
    model::addIdentity(m_identities, typed);
    showUsers();
    if (std::ranges::any_of(all, [&](const tree::Acl& entry) { return names(entry) && entry.id == hashed; })) {
        m_hint->setText(tr("The password for %1 matches the ACL.").arg(who));
    } else if (std::ranges::any_of(all, names)) {
        m_hint->setText(
            tr("\u26a0 The password for %1 does not match the ACL. Signing in succeeds even with a wrong password.")
                .arg(who));
    } else {
        m_hint->setText(tr("The ACL has no entry for %1.").arg(who));
    }
}

/// Adds the entered user to the ACL. If the user already has an entry, updates the password and keeps the permissions.
void AclDialog::addUser() {
    const std::string id = tree::digestIdentity(typedCredentials());
    const std::string begin = m_user->text().toStdString() + ":";
    const std::vector<tree::Acl> all = entries();
    const auto known = std::ranges::find_if(
        all, [&begin](const tree::Acl& entry) { return entry.scheme == "digest" && entry.id.starts_with(begin); });
    if (known == all.end()) {
        addEntry({tree::AllPermissions, "digest", id});
    } else {
        m_table->item(static_cast<int>(known - all.begin()), IdColumn)->setText(QString::fromStdString(id));
    }
    m_password->clear();
}

/// Replaces a password typed into the table with its hash. Otherwise, the server would treat the password as a hash and
/// lock the user out.
void AclDialog::hashPassword(int row) {
    const std::string id = m_table->item(row, IdColumn)->text().trimmed().toStdString();
    if (m_table->item(row, SchemeColumn)->text().trimmed() != u"digest"_s || isHashed(id) ||
        id.find(':') == std::string::npos || id.ends_with(':'))
        return;
    const QSignalBlocker quiet(m_table);
    m_table->item(row, IdColumn)->setText(QString::fromStdString(tree::digestIdentity(id)));
}

void AclDialog::setEntries(const std::vector<tree::Acl>& entries) {
    m_table->setRowCount(0);
    for (const tree::Acl& entry : entries) {
        addEntry(entry);
    }
    validate();
}

void AclDialog::addEntry(const tree::Acl& entry) {
    const QSignalBlocker quiet(m_table);
    const int row = m_table->rowCount();
    m_table->insertRow(row);
    m_table->setItem(row, SchemeColumn, new QTableWidgetItem(QString::fromStdString(entry.scheme)));
    m_table->setItem(row, IdColumn, new QTableWidgetItem(QString::fromStdString(entry.id)));
    for (std::size_t i = 0; i < Perms.size(); ++i) {
        auto* box = new QTableWidgetItem;
        box->setFlags(Qt::ItemIsUserCheckable | Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        box->setCheckState(grants(entry, Perms[i]) ? Qt::Checked : Qt::Unchecked);
        m_table->setItem(row, FirstPerm + static_cast<int>(i), box);
    }
    m_table->setCurrentCell(row, SchemeColumn);
    validate();
}

std::vector<tree::Acl> AclDialog::entries() const {
    std::vector<tree::Acl> out;
    for (int row = 0; row < m_table->rowCount(); ++row) {
        tree::Acl entry;
        entry.scheme = m_table->item(row, SchemeColumn)->text().trimmed().toStdString();
        entry.id = m_table->item(row, IdColumn)->text().trimmed().toStdString();
        for (std::size_t i = 0; i < Perms.size(); ++i) {
            const bool on = m_table->item(row, FirstPerm + static_cast<int>(i))->checkState() == Qt::Checked;
            if (on) entry.perms |= static_cast<std::int32_t>(Perms[i]);
        }
        out.push_back(std::move(entry));
    }
    return out;
}

/// Returns true if no entry is known to grant the GUI's client Read or Admin permission. IP entries are ignored,
/// because the client's address as seen by the servers is unknown.
bool AclDialog::locksOut() const {
    return std::ranges::none_of(entries(), [this](const tree::Acl& entry) {
        const bool isMine = entry.scheme == "world" || entry.scheme == "auth" ||
                            ((entry.scheme == "digest" || entry.scheme == "sasl") &&
                             m_identities.contains(QString::fromStdString(entry.id)));
        return isMine && (grants(entry, tree::AclPermission::Read) || grants(entry, tree::AclPermission::Admin));
    });
}

/// Returns a warning about the access that the edited ACL grants, or the ACL text if there is no warning.
QString AclDialog::hintText() const {
    const std::vector<tree::Acl> all = entries();
    const bool hasAuth = std::ranges::find(all, "auth", &tree::Acl::scheme) != all.end();
    const auto world = std::ranges::find(all, "world", &tree::Acl::scheme);
    const auto addsNothing = [&world](const tree::Acl& entry) {
        return entry.scheme != "world" && (entry.perms & ~world->perms) == 0;
    };
    if (hasAuth && m_identities.isEmpty())
        return tr("\u26a0 Sign in first. The auth scheme refers to the users you are signed in as.");
    if (hasAuth && userNamesOf(m_identities).size() < m_identities.size())
        return tr(
            "\u26a0 You entered several passwords for one user, and the auth scheme accepts all of them. Click \"Only "
            "me\" to use only the last password.");
    if (std::ranges::none_of(all, [](const tree::Acl& entry) { return grants(entry, tree::AclPermission::Admin); }))
        return tr("\u26a0 No entry has Admin permission, so nobody will be able to change this ACL.");
    if (world != all.end() && std::ranges::any_of(all, addsNothing))
        return tr(
            "\u26a0 Anyone can still access this znode without a password. Remove the world entry or reduce its "
            "permissions.");
    if (locksOut()) return tr("\u26a0 You may lose access, because you are not signed in as a user listed in the ACL.");
    return QString::fromStdString(acl());
}

void AclDialog::accept() {
    QStringList warnings;
    if (locksOut())
        warnings << tr(
            "Only the users listed in the ACL will have access to this znode, and you are not signed in as one of "
            "them. A mistyped password cannot be corrected later.");
    if (isRecursive())
        warnings
            << (!m_descendantCount
                    ? tr("This replaces the ACL of all descendants, even if the existing ACL is stricter. Znodes are "
                         "updated one at a time, and the operation stops at the first error. This cannot be undone.")
                    : tr("This replaces the ACL of %n descendant(s), even if the existing ACL is stricter. Znodes are "
                         "updated one "
                         "at a time, and the operation stops at the first error. This cannot be undone.",
                         nullptr, *m_descendantCount));
    if (warnings.isEmpty()) return QDialog::accept();
    auto* box =
        new QMessageBox(QMessageBox::Question, locksOut() ? tr("Lock yourself out?") : tr("Replace ACLs recursively?"),
                        warnings.join(u"\n\n"_s), QMessageBox::Save | QMessageBox::Cancel, this);
    connect(box, &QDialog::finished, this, [this](int button) {
        if (button == QMessageBox::Save) QDialog::accept();
    });
    ui::openConfirmation(box);
}

void AclDialog::reject() {
    if (acl() == m_originalAcl && m_password->text().isEmpty()) return QDialog::reject();
    askToDiscard(*this, tr("Discard your changes to the ACL?"), tr("The ACL will not be changed."),
                 [this] { QDialog::reject(); });
}

std::string AclDialog::acl() const {
    return tree::formatAcl(entries());
}

command::ClientRequest AclDialog::request() const {
    return model::setAclRequest(m_path, acl(), m_aversion);
}

void AclDialog::showFailure(const QString& reason, bool isOutcomeKnown, const tree::Znode* current) {
    QString message =
        (isOutcomeKnown ? tr("\u26a0 Not saved: %1.") : tr("\u26a0 May not have been saved: %1.")).arg(reason);
    if (current && (current->aversion != m_aversion || current->czxid != m_czxid)) {
        m_czxid = current->czxid;
        m_aversion = current->aversion;
        m_originalAcl = tree::formatAcl(*current->acl);
        message = tr("%1 Saving again will replace the current ACL: %2")
                      .arg(message, QString::fromStdString(m_originalAcl).replace(u',', u", "_s));
    }
    m_errorLabel->setText(message);
    m_errorLabel->show();
    validate();
}

QString AclDialog::znodeMismatchError(const tree::Znode* current) const {
    return current && current->czxid != m_czxid ? tr("the znode has since been deleted and recreated") : QString();
}

void AclDialog::enableRecursiveOption(std::optional<int> count) {
    m_descendantCount = count;
    m_recursive->setText(!count ? tr("Apply to the whole su&btree")
                                : tr("Apply to the whole su&btree (%n descendant(s))", nullptr, *count));
    m_recursive->show();
}

bool AclDialog::isRecursive() const {
    return m_recursive->isChecked();
}

void AclDialog::removeSelected() {
    if (m_table->currentRow() >= 0) m_table->removeRow(m_table->currentRow());
    validate();
}

void AclDialog::validate() {
    if (!m_save) return;
    const std::string text = acl();
    const auto parsed = tree::parseAcl(text);
    const std::vector<tree::Acl> all = entries();
    const bool good = !all.empty() && parsed && *parsed == all;
    const bool isComplete = std::ranges::all_of(all, hasValidIdentity) && m_password->text().isEmpty();
    m_save->setEnabled(good && isComplete && (text != m_originalAcl || isRecursive()));
    m_save->setToolTip(good && isComplete ? model::GuiClient::requestPreviewText(request()) : QString());
    if (m_table->rowCount() == 0) {
        m_hint->setText(tr("An ACL needs at least one entry."));
    } else if (!good) {
        m_hint->setText(
            tr("Each entry needs a scheme (world, auth, digest or ip). Schemes and identities cannot contain commas."));
    } else if (!m_password->text().isEmpty()) {
        m_hint->setText(tr("Add this user to the ACL or sign in before saving."));
    } else if (!isComplete) {
        m_hint->setText(
            tr("An entry has no identity. Enter an address for the ip scheme, or a user name and password for the "
               "digest scheme."));
    } else {
        m_hint->setText(hintText());
    }
}

}  // namespace qs::views

#include "moc_acl_dialog.cpp"
