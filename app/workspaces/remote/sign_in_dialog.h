// Shows the session's signed-in users, and lets the user add credentials or sign out.
#pragma once

#include <QDialog>

class QLineEdit;

namespace qs::app {

class SignInDialog : public QDialog {
    Q_OBJECT
public:
    /// `users` lists the users that are already signed in.
    explicit SignInDialog(const QStringList& users, QWidget* parent = nullptr);

    QString user() const;
    QString password() const;

signals:
    void signOutRequested();

private:
    QLineEdit* m_user;
    QLineEdit* m_password;
};

}  // namespace qs::app
