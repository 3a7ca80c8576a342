#include "app/gui/tabs/clusters/remote/sign_in_dialog.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

SignInDialog::SignInDialog(const QStringList& users, bool suggestsSasl, QWidget* parent)
    : QDialog(parent),
      m_method(ui::named(new QComboBox(this), u"signInMethod"_s)),
      m_user(ui::named(new QLineEdit(this), u"signInUser"_s)),
      m_password(ui::named(new QLineEdit(this), u"signInPassword"_s)) {
    setWindowTitle(tr("Sign in"));
    m_password->setEchoMode(QLineEdit::Password);
    constexpr int FieldColumns = 32;
    m_user->setMinimumWidth(FieldColumns * fontMetrics().averageCharWidth());

    auto* intro = new ui::WrappedLabel(this);
    intro->setWrappedText(users.isEmpty()
                              ? tr("Sign in to access znodes protected by an ACL.")
                              : tr("This session is signed in as %1.").arg(abbreviated(users.join(u", "_s))));

    auto* note = ui::muted(new ui::WrappedLabel(this));
    m_method->addItems({tr("Digest (addauth)"), tr("SASL (DIGEST-MD5)")});
    m_method->setCurrentIndex(suggestsSasl ? 1 : 0);

    const auto explain = [this, note] {
        note->setWrappedText(
            usesSasl()
                ? tr("This starts a new session. Ephemeral znodes that you have created are deleted.")
                : tr("ZooKeeper does not verify the password at sign-in. An incorrect password grants no access."));
    };
    connect(m_method, &QComboBox::currentIndexChanged, this, explain);
    explain();

    m_user->setFocus();
    auto* form = new QFormLayout;
    form->addRow(tr("&Method"), m_method);
    form->addRow(tr("&User"), m_user);
    form->addRow(tr("&Password"), m_password);

    QDialogButtonBox* buttons = ui::makeDialogButtons(this);
    QPushButton* signIn = buttons->addButton(tr("&Sign in"), QDialogButtonBox::AcceptRole);
    signIn->setDefault(true);
    signIn->setEnabled(false);

    if (!users.isEmpty()) {
        QPushButton* signOut =
            ui::named(buttons->addButton(tr("Sign &out"), QDialogButtonBox::ResetRole), u"signOut"_s);
        signOut->setAutoDefault(false);
        signOut->setToolTip(tr("Start a new session. Ephemeral znodes that you have created are deleted."));
        connect(signOut, &QPushButton::clicked, this, [this] {
            emit signOutRequested();
            reject();
        });
    }

    ui::vbox(this, {intro, form, note, buttons});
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

}  // namespace qs::tabs

#include "moc_sign_in_dialog.cpp"
