// Shows the session's signed-in users, and lets the user add credentials or sign out.
#pragma once

#include "app/gui/ui/widgets/form_dialog.h"

class QComboBox;
class QLineEdit;

namespace qs::views {

class SignInDialog : public ui::FormDialog {
    Q_OBJECT
public:
    enum class Sasl { Unavailable, Available, Suggested };

    /// `users` lists the users that are already signed in.
    SignInDialog(const QStringList& users, Sasl sasl, QWidget* parent);

    bool usesSasl() const;
    QString user() const;
    QString password() const;

signals:
    void signOutRequested();

private:
    QComboBox* m_method;
    QLineEdit* m_user;
    QLineEdit* m_password;
};

}  // namespace qs::views
