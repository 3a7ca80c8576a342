#include "app/gui/views/znodes/actions/acl_dialog.h"

#include <QCheckBox>
#include <QFontDatabase>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTextBlock>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/views/znodes/editor/discard_prompt.h"
#include "app/model/clients/gui_client.h"
#include "app/model/znodes/client_text.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/acl_text.h"

namespace qs::views {

using namespace Qt::StringLiterals;

AclDialog::AclDialog(const std::string& path, const tree::Znode& znode, QStringList identities, QWidget* parent)
    : RequestDialog(tr("ACL of %1").arg(abbreviated(toQString(path))),
                    tr("An ACL applies only to this znode and is not inherited. Deleting this znode requires the "
                       "Delete permission on its parent."),
                    parent),
      m_path(path),
      m_originalAcl(tree::formatAcl(*znode.acl)),
      m_aversion(znode.aversion),
      m_czxid(znode.czxid),
      m_text(ui::named(new QPlainTextEdit(this), u"aclText"_s)),
      m_user(ui::named(new QLineEdit(this), u"aclUser"_s)),
      m_password(ui::named(new QLineEdit(this), u"aclPassword"_s)),
      m_identities(std::move(identities)),
      m_signInStatus(ui::named(new ui::Label(this), u"aclWho"_s)),
      m_signOut(ui::named(new QPushButton(tr("Sign ou&t"), this), u"aclSignOut"_s)),
      m_summary(ui::named(new ui::ElidedLabel, u"aclSummary"_s)),
      m_hint(new ui::Notice(u"aclHint"_s)),
      m_recursive(ui::named(new QCheckBox(this), u"aclBelow"_s)) {
    m_recursive->hide();

    m_text->setAccessibleName(tr("ACL entries"));
    m_text->setTabChangesFocus(true);
    m_text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_text->setPlainText(toQString(m_originalAcl).replace(u',', u'\n'));
    m_text->moveCursor(QTextCursor::End);
    m_text->setFocus();

    m_text->setFixedHeight(7 * QFontMetrics(m_text->font()).lineSpacing() + ui::scaled(12));

    auto* syntax = ui::wrappingLabel(
        tr("Enter one entry on each line, such as world:anyone:r, ip:10.0.0.0/8:rw or auth::cdrwa."), this);
    QLayout* entries =
        ui::vbox(nullptr, ui::NoMargins,
                 {ui::muted(syntax), m_text, ui::withFont(m_summary, ui::FontSize::Body), m_hint, m_recursive});
    entries->setSpacing(8);
    m_form->addRow(entries);
    addCredentialRows();
    m_save = addAcceptButton(u"aclSave"_s, tr("&Save"));

    addAction(QString(), QKeySequence::Save, m_save, &QPushButton::click);
    connect(m_text, &QPlainTextEdit::textChanged, this, &AclDialog::refresh);
    for (const auto signal : {&QPlainTextEdit::textChanged, &QPlainTextEdit::cursorPositionChanged})
        connect(m_text, signal, this, &AclDialog::describeCurrentLine);
    describeCurrentLine();
    connect(m_recursive, &QCheckBox::toggled, this, &AclDialog::refresh);
    refresh();
    setMinimumWidth(ui::scaled(600));
}

void AclDialog::addCredentialRows() {
    m_password->setEchoMode(QLineEdit::Password);

    auto* add = ui::named(new QPushButton(tr("Add to A&CL"), this), u"aclAddUser"_s);
    add->setToolTip(tr("The ACL stores a hash of the password"));
    auto* signIn = ui::named(new QPushButton(tr("S&ign in"), this), u"aclSignIn"_s);
    signIn->setToolTip(tr("Send your requests as this user: %1")
                           .arg(model::GuiClient::requestPreviewText(model::authRequest("USER:PASSWORD"))));
    m_signOut->setAutoDefault(false);
    m_signOut->setToolTip(tr("Close your session and delete its ephemeral znodes"));

    auto* unfold = ui::named(new QCheckBox(tr("Sign in, or add a user with a pass&word")), u"aclCredentials"_s);
    m_form->addRow(unfold);
    const int firstRow = m_form->rowCount();
    m_form->addRow(tr("&User"), m_user);
    m_form->addRow(tr("&Password"), m_password);
    QLayout* buttons = ui::hbox({{m_signInStatus, 1}, add, signIn, m_signOut});
    buttons->setSpacing(8);
    m_form->addRow(buttons);

    const auto showRows = [this, firstRow](bool isShown) {
        for (int row = firstRow; row < m_form->rowCount(); ++row)
            m_form->setRowVisible(row, isShown);
    };
    unfold->setChecked(!m_identities.isEmpty());
    showRows(unfold->isChecked());
    connect(unfold, &QCheckBox::toggled, this, showRows);

    setTabOrder(unfold, m_user);
    setTabOrder(m_user, m_password);
    setTabOrder(m_password, add);
    setTabOrder(add, signIn);

    for (QPushButton* button : {add, signIn}) {
        button->setAutoDefault(false);
        button->setEnabled(false);
        for (const QLineEdit* field : {m_user, m_password})
            connect(field, &QLineEdit::textChanged, button, [this, button] { button->setEnabled(hasCredentials()); });
    }

    m_user->installEventFilter(this);
    m_password->installEventFilter(this);
    connect(m_password, &QLineEdit::textChanged, this, &AclDialog::refresh);
    connect(signIn, &QPushButton::clicked, this, &AclDialog::signIn);
    connect(add, &QPushButton::clicked, this, &AclDialog::addUser);
    connect(m_signOut, &QPushButton::clicked, this, [this] {
        m_identities.clear();
        emit signOutRequested();
        refresh();
    });
}

void AclDialog::describeCurrentLine() {
    const TypedAcl line = parseTypedAcl(m_text->textCursor().block().text());
    m_summary->setText(line.entries.empty() ? QString() : TypedAcl::describe(line.entries.back()));
}

TypedAcl AclDialog::typedAcl() const {
    return parseTypedAcl(m_text->toPlainText());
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
    const std::string credentials = typedCredentials();
    emit signInRequested(credentials);
    model::addIdentity(m_identities, credentials);
    m_password->clear();

    const QString user = m_user->text();
    const QString text = m_text->toPlainText();
    if (text.contains(u"digest:%1:"_s.arg(m_identities.last()))) {
        m_hint->setMessage(tr("The password for %1 matches the ACL.").arg(user), ui::Tone::Ok);
    } else if (text.contains(u"digest:%1:"_s.arg(user))) {
        m_hint->setMessage(
            tr("The password for %1 does not match the ACL. Signing in succeeds even with a wrong password.").arg(user),
            ui::Tone::Warning);
    }
}

/// Adds an entry for the entered user, because nobody can type the hash of a password. A user who is listed already
/// gets the new password, and keeps the permissions.
void AclDialog::addUser() {
    const std::string identity = tree::digestIdentity(typedCredentials());
    const QString prefix = u"digest:%1:"_s.arg(m_user->text());
    const QRegularExpression listed(QRegularExpression::escape(prefix) + uR"([^:,\s]*(?=:))"_s);

    QTextCursor entry = m_text->document()->find(listed, 0, QTextDocument::FindCaseSensitively);
    if (entry.isNull()) {
        const tree::Acl entryForUser{tree::AllPermissions, "digest", identity};
        m_text->appendPlainText(toQString(tree::formatAcl({entryForUser})));
    } else {
        entry.insertText(toQString("digest:" + identity));
    }

    m_password->clear();
    m_text->setFocus();
}

void AclDialog::accept() {
    const bool locksOut = typedAcl().locksOut(m_identities);
    QStringList warnings;
    if (locksOut)
        warnings << tr(
            "Only the users listed in the ACL will have access to this znode, and you are not signed in as one of "
            "them. A mistyped password cannot be corrected later.");
    if (isRecursive() && m_descendantCount) {
        warnings << tr(
            "This replaces the ACL of %n descendant(s), even if the existing ACL is stricter. Znodes are "
            "updated one at a time, and the operation stops at the first error. This cannot be undone.",
            nullptr, *m_descendantCount);
    } else if (isRecursive()) {
        warnings << tr(
            "This replaces the ACL of all descendants, even if the existing ACL is stricter. Znodes are "
            "updated one at a time, and the operation stops at the first error. This cannot be undone.");
    }
    if (warnings.isEmpty()) return QDialog::accept();

    auto* box =
        new QMessageBox(QMessageBox::Question, locksOut ? tr("Lock yourself out?") : tr("Replace ACLs recursively?"),
                        warnings.join(u"\n\n"_s), QMessageBox::Save | QMessageBox::Cancel, this);
    connect(box, &QDialog::finished, this, [this](int button) {
        if (button == QMessageBox::Save) QDialog::accept();
    });
    ui::openConfirmation(box);
}

void AclDialog::reject() {
    const bool isUnchanged = m_text->toPlainText().replace(u'\n', u',').toStdString() == m_originalAcl;
    if (isUnchanged && m_password->text().isEmpty()) return QDialog::reject();

    askToDiscard(*this, tr("Discard your changes to the ACL?"), tr("The ACL will not be changed."),
                 [this] { QDialog::reject(); });
}

std::string AclDialog::acl() const {
    return tree::formatAcl(typedAcl().entries);
}

command::ClientRequest AclDialog::request() const {
    return model::setAclRequest(m_path, acl(), m_aversion);
}

void AclDialog::showFailure(const RequestFailure& failure) {
    QString message =
        (failure.isOutcomeKnown ? tr("Not saved: %1.") : tr("May not have been saved: %1.")).arg(failure.reason);

    const tree::Znode* current = failure.current;
    const bool hasAclChanged = current && (current->aversion != m_aversion || current->czxid != m_czxid);
    if (hasAclChanged) {
        m_czxid = current->czxid;
        m_aversion = current->aversion;
        m_originalAcl = tree::formatAcl(*current->acl);
        message = tr("%1 Saving again will replace the current ACL: %2")
                      .arg(message, toQString(m_originalAcl).replace(u',', u", "_s));
    }

    setError(message);
    refresh();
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

void AclDialog::refresh() {
    m_signInStatus->setText(m_identities.isEmpty()
                                ? tr("Not signed in.")
                                : tr("You are signed in as %1.").arg(userNamesOf(m_identities).join(u", "_s)));
    m_signOut->setEnabled(!m_identities.isEmpty());

    const TypedAcl typed = typedAcl();
    QString error = typed.error;
    if (error.isEmpty() && typed.entries.empty()) error = tr("An ACL needs at least one entry.");
    if (!m_password->text().isEmpty()) error = tr("Add this user to the ACL or sign in before saving.");
    if (error.isEmpty()) {
        m_hint->setMessage(typed.warningFor(m_identities), ui::Tone::Warning);
    } else {
        m_hint->setMessage(error, typed.error.isEmpty() ? ui::Tone::Info : ui::Tone::Error);
    }

    const bool hasEffect = tree::formatAcl(typed.entries) != m_originalAcl || isRecursive();
    m_save->setEnabled(error.isEmpty() && hasEffect);
    m_save->setToolTip(error.isEmpty() ? model::GuiClient::requestPreviewText(request()) : QString());
}

}  // namespace qs::views

#include "moc_acl_dialog.cpp"
