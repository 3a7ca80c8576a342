// A dialog for editing a znode's ACL. The ACL is saved only if its version has not changed since it was read. The
// dialog can also authenticate the GUI's client.
#pragma once

#include <QStringList>
#include <string>

#include "app/gui/views/znodes/actions/acl_model.h"
#include "app/gui/views/znodes/actions/pending_dialog_tracker.h"
#include "app/gui/views/znodes/actions/typed_acl.h"

class QCheckBox;
class QLabel;
class QTableView;
class QPushButton;

namespace qs::views {

class AclDialog : public RequestDialog {
    Q_OBJECT
public:
    /// `identities` are the identities of the GUI client's session, as maintained by addIdentity().
    AclDialog(const std::string& path, const tree::Znode& znode, QStringList identities, QWidget* parent = nullptr);

    /// Returns the edited ACL in canonical text form (see tree/acl_text.h).
    std::string acl() const;
    command::ClientRequest request() const override;
    /// Shows the failure and the znode's current ACL. The next request uses the current ACL version.
    void showFailure(const RequestFailure& failure) override;
    /// Returns an error if `current` is not the znode whose ACL was read, or an empty string otherwise. The servers
    /// compare only the ACL version, which a recreated znode may share.
    QString znodeMismatchError(const tree::Znode* current) const;
    /// Call this when the ACL of `path` has been read again. After a sign-in, the servers may reveal password hashes.
    void updateStoredAcl(const std::string& path, const tree::Znode& znode);
    /// Shows an option to apply the same ACL to the znode's descendants. `count` is their number, if it is known.
    void enableRecursiveOption(std::optional<int> count);
    bool isRecursive() const;

signals:
    /// Requests that the GUI's client authenticate with these credentials, in the form "user:password".
    void signInRequested(const std::string& userAndPassword);
    /// Requests that the GUI's client drop all of its identities.
    void signOutRequested();

public slots:
    /// Asks for confirmation if the ACL would lock the user out or applies recursively.
    void accept() override;
    void reject() override;

private:
    void setUpTable();
    /// With a `user`, changes the password in the selected row.
    void promptForEntry(const QString& user);
    void signIn();
    void refresh();

    std::string m_path;
    std::string m_originalAcl;
    std::int32_t m_aversion;
    Zxid m_czxid;
    AclModel* m_model;
    QTableView* m_table;
    QStringList m_identities;
    QLabel* m_signInStatus;
    QPushButton* m_signIn;
    ui::Notice* m_hint;
    QCheckBox* m_recursive;
    std::optional<int> m_descendantCount;
    QPushButton* m_save = nullptr;
};

}  // namespace qs::views
