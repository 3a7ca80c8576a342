// Operates an AclDialog like a user.
#pragma once

#include <QAbstractButton>
#include <QComboBox>
#include <QTableView>

#include "app/gui/views/znodes/actions/acl_entry_dialog.h"
#include "app/gui/views/znodes/actions/acl_model.h"
#include "tests/support/widgets.h"

namespace qs::test {

/// Opens the dialog for a new entry, and returns it.
inline QDialog& openAclEntryDialog(const QWidget& aclDialog) {
    child<QAbstractButton>(aclDialog, "aclAdd").click();
    return *aclDialog.findChildren<views::AclEntryDialog*>().last();
}

/// Submits entries in the syntax of zkCli. Returns their dialog, which stays open if they are invalid.
inline QDialog& addAclText(const QWidget& aclDialog, const QString& text) {
    QDialog& dialog = openAclEntryDialog(aclDialog);
    auto& kind = child<QComboBox>(dialog, "aclKind");
    kind.setCurrentIndex(kind.count() - 1);
    child<QLineEdit>(dialog, "aclText").setText(text);
    child<QAbstractButton>(dialog, "aclAddEntry").click();
    return dialog;
}

inline void removeAclEntry(const QWidget& aclDialog, int row) {
    auto& table = child<QTableView>(aclDialog, "aclEntries");
    click(*table.viewport(), table.visualRect(table.model()->index(row, views::AclModel::Remove)).center());
}

/// Replaces all entries, without saving them.
inline void replaceAcl(const QWidget& aclDialog, const QString& text) {
    for (int row = child<QTableView>(aclDialog, "aclEntries").model()->rowCount(); row > 0; --row)
        removeAclEntry(aclDialog, 0);
    addAclText(aclDialog, text);
}

}  // namespace qs::test
