// Dialog that edits the ACL of one znode as a table of identities and permissions. The new ACL is saved only if the
// znode still has the ACL version that was read. A password is typed hidden, and becomes a hash in the ACL. The dialog
// can also authenticate the window's client with it.
#pragma once

#include <QStringList>
#include <string>

#include "app/views/znodes/actions/pending_dialogs.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTableWidget;

namespace qs::app {

/// The users of identities in the form "user:HASH", each once.
QStringList usersOf(const QStringList& identities);
/// Puts the identity of "user:password" at the end of the list, where it then stands once.
void addIdentity(QStringList& identities, const std::string& userAndPassword);

class AclDialog : public RequestDialog {
    Q_OBJECT
public:
    /// `identities`: those that the session of the window has, as addIdentity() lists them.
    AclDialog(const std::string& path, const tree::Znode& znode, QStringList identities, QWidget* parent = nullptr);

    /// Canonical text of the edited ACL (tree/acl_text.h).
    std::string acl() const;
    command::ClientRequest request() const override;
    /// The next request is made against the present ACL, which the dialog names.
    void showFailure(const QString& reason, bool isKnown, const tree::Znode* current) override;
    /// The reason to refuse the request, if `present` is not the znode whose ACL was read; else empty. The servers
    /// compare the version of the ACL alone, and a new znode can have the same.
    QString checkSameZnode(const tree::Znode* current) const;
    /// Lets the user ask for the same ACL for the `count` znodes below this one.
    void enableRecursiveOption(int count);
    bool isRecursive() const;

signals:
    /// The user asks to authenticate the window's client with these credentials, in the form "user:password".
    void signInRequested(const std::string& userAndPassword);
    /// The window's client is to be nobody any more.
    void signOutRequested();

public slots:
    /// Asks first if the ACL locks this window out, or is for all znodes below.
    void accept() override;
    void reject() override;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* makeTable();
    QWidget* makePresets();
    QWidget* makeIdentity();
    QWidget* makeUsers();
    void showUsers();
    void setEntries(const std::vector<tree::Acl>& entries);
    void addEntry(const tree::Acl& entry);
    std::vector<tree::Acl> entries() const;
    void removeSelected();
    std::string typedCredentials() const;
    bool hasCredentials() const;
    void signIn();
    void addUser();
    void hashPassword(int row);
    std::vector<tree::Acl> creatorOnlyAcl() const;
    bool locksOut() const;
    QString hintText() const;
    void validate();

    std::string m_path;
    std::string m_originalAcl;
    std::int32_t m_aversion;
    Zxid m_czxid;
    QTableWidget* m_table;
    QLineEdit* m_user;
    QLineEdit* m_password;
    QStringList m_identities;
    QLabel* m_signInStatus;
    QPushButton* m_signOut;
    QLabel* m_hint;
    QLabel* m_errorLabel;
    QCheckBox* m_recursive;
    int m_descendantCount = 0;
    QPushButton* m_save = nullptr;
};

}  // namespace qs::app
