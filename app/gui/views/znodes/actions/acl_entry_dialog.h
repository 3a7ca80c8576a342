// Asks for a new entry of an ACL. It computes the hash of a user's password, which nobody can type.
#pragma once

#include "app/gui/ui/widgets/form_dialog.h"
#include "app/gui/views/znodes/actions/typed_acl.h"

class QComboBox;

namespace qs::views {

class AclEntryDialog : public ui::FormDialog {
    Q_OBJECT
public:
    /// With a `user`, the dialog asks only for a new password.
    explicit AclEntryDialog(QWidget* parent, const QString& user = {});

    TypedAcl typedAcl() const;
    /// Returns true if the permissions were typed. Otherwise, they are defaults.
    bool hasPermissions() const;
    /// Shows an error instead of closing if the input is invalid.
    void accept() override;

private:
    enum Kind { User, Address, Anyone, SignedIn, Text };

    QComboBox* m_kind;
    QLineEdit* m_user;
    QLineEdit* m_password;
    QLineEdit* m_address;
    QLineEdit* m_text;
};

}  // namespace qs::views
