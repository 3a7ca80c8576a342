// Reads the tree that a new cluster is restored from. The source is never changed.
#pragma once

#include <QStringList>
#include <optional>
#include <vector>

#include "engine/server/storage/directory_history.h"

namespace qs::cluster {

struct Backup {
    tree::Tree tree;
    std::vector<Error> warnings;  ///< Reasons why the tree may not be what the user expects.
};

/// `paths` are a snapshot with any name, or the directories of one server. Returns the tree after the transaction
/// `zxid`, or after the newest one. Fails if that tree is unknown or may be wrong. A damaged file can hide the newest
/// transactions, so it is an error unless `zxid` is given.
Result<Backup> readBackup(const QStringList& paths, std::optional<Zxid> zxid);

}  // namespace qs::cluster
