// Describes the identities and the rejected requests of a client that edits znodes.
#pragma once

#include <QStringList>

#include "engine/trace/command/command.h"
#include "engine/zookeeper/tree/txn.h"

namespace qs::model {

/// Returns why the servers rejected the request, as a sentence fragment.
QString rejectionReason(const command::ClientRequest& request, tree::ErrorCode error);
/// Appends the digest identity for "user:password" to the list, removing any earlier occurrence.
void addIdentity(QStringList& identities, const std::string& userAndPassword);
/// Returns true if a digest entry has no Base64 hash after the user's name. A server would take the password for a
/// hash, and nobody could sign in.
bool hasPlainPassword(const tree::Acl& entry);
/// Returns true if a server has replaced the entry's password hash with "x", as it does for a client without the admin
/// permission. Saving or copying such an entry would lock its user out.
bool isMaskedEntry(const tree::Acl& entry);

}  // namespace qs::model
