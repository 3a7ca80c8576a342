#include "app/gui/views/znodes/actions/sign_in_dialog.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::views {

using namespace Qt::StringLiterals;

SignInDialog::SignInDialog(const QStringList& users, Sasl sasl, QWidget* parent)
    : FormDialog(tr("Sign in"),
                 users.isEmpty() ? tr("Sign in to access znodes protected by an ACL.")
                                 : tr("This session is signed in as %1.").arg(abbreviated(users.join(u", "_s))),
                 parent),
      m_method(ui::named(new QComboBox(this), u"signInMethod"_s)),
      m_user(ui::named(new QLineEdit(this), u"signInUser"_s)),
      m_password(ui::named(new QLineEdit(this), u"signInPassword"_s)) {
    m_password->setEchoMode(QLineEdit::Password);

    auto* note = ui::muted(new ui::WrappedLabel(this));
    m_method->addItems({tr("Digest (addauth)"), tr("SASL (DIGEST-MD5)")});
    m_method->setCurrentIndex(sasl == Sasl::Suggested ? 1 : 0);

    const auto explain = [this, note] {
        note->setWrappedText(
            usesSasl()
                ? tr("This starts a new session. Ephemeral znodes that you have created are deleted.")
                : tr("ZooKeeper does not verify the password at sign-in. An incorrect password grants no access."));
    };
    connect(m_method, &QComboBox::currentIndexChanged, this, explain);
    explain();

    m_user->setFocus();
    m_form->addRow(tr("&Method"), m_method);
    m_form->setRowVisible(m_method, sasl != Sasl::Unavailable);
    m_form->addRow(tr("&User"), m_user);
    m_form->addRow(tr("&Password"), m_password);
    m_form->addRow(note);

    QPushButton* signIn = addAcceptButton(u"signIn"_s, tr("&Sign in"));
    signIn->setEnabled(false);

    if (!users.isEmpty()) {
        QPushButton* signOut =
            ui::named(m_buttons->addButton(tr("Sign &out"), QDialogButtonBox::ResetRole), u"signOut"_s);
        signOut->setAutoDefault(false);
        signOut->setToolTip(tr("Start a new session. Ephemeral znodes that you have created are deleted."));
        connect(signOut, &QPushButton::clicked, this, [this] {
            emit signOutRequested();
            reject();
        });
    }

    connect(m_user, &QLineEdit::textChanged, this,
            [signIn](const QString& text) { signIn->setEnabled(!text.trimmed().isEmpty() && !text.contains(u':')); });
}

bool SignInDialog::usesSasl() const {
    return m_method->currentIndex() == 1;
}

QString SignInDialog::user() const {
    return m_user->text().trimmed();
}

QString SignInDialog::password() const {
    return m_password->text();
}

}  // namespace qs::views

#include "moc_sign_in_dialog.cpp"
