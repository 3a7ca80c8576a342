// Dialog that tells who the session is signed in as, adds a user to it, and takes all of them back.
#pragma once

#include <QDialog>

class QLineEdit;

namespace qs::app {

class SignInDialog : public QDialog {
    Q_OBJECT
public:
    /// `users`: those of the session.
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
