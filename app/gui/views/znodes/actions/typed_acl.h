// An ACL as the user has typed it, and the checks that warn of a mistake before it is saved.
#pragma once

#include <QCoreApplication>

#include "engine/zookeeper/tree/acl.h"

namespace qs::views {

/// Returns the distinct user names of identities in the form "user:HASH" or, for SASL, "user".
QStringList userNamesOf(const QStringList& identities);

/// In both functions, `identities` are those of the GUI client's session.
struct TypedAcl {
    std::vector<tree::Acl> entries = {};  ///< Empty if there is an error.
    QString error = {};                   ///< A message that names the first invalid entry, or an empty string.

    /// Returns true if the session may be unable both to read the znode and to change its ACL.
    bool locksOut(const QStringList& identities) const;
    /// Returns the most important warning about the access that the entries grant, or an empty string.
    QString warningFor(const QStringList& identities) const;
    /// Returns a text such as "Anyone" or "User bob".
    static QString whoIs(const tree::Acl& entry);
    /// Returns the names in the order of tree::PermissionLetters.
    static QStringList permissionNames();
    /// Returns a text such as "Anyone: Read, Write".
    static QString describe(const tree::Acl& entry);

    Q_DECLARE_TR_FUNCTIONS(TypedAcl)
};

/// Returns the entry, or what is wrong with it.
TypedAcl checkedAcl(const tree::Acl& entry);
/// Parses entries in the syntax of tree::parseAcl(), separated by commas or line breaks. Blank text has no entries.
TypedAcl parseTypedAcl(const QString& text);

}  // namespace qs::views
