// The file format for exporting and importing subtrees: JSON with support for binary data. See subtree_file.md.
#pragma once

#include <QByteArray>
#include <QJsonValue>
#include <QStringList>
#include <vector>

#include "app/model/znodes/subtree.h"
#include "engine/base/result.h"
#include "engine/zookeeper/tree/acl.h"

namespace qs::model {

inline constexpr std::size_t MaxSubtreeFileBytes = 256UZ << 20U;

struct SubtreeFile {
    std::string rootPath;              ///< The path from which the subtree was exported.
    Zxid zxid;                         ///< The last transaction applied by the source replica.
    std::vector<SubtreeZnode> znodes;  ///< Parents before children. Never empty.
    /// The relative paths of the znodes that could not be read. They and their descendants are not in `znodes`.
    std::vector<std::string> unreadablePaths = {};
    bool hasKinds = true;   ///< False if containers and TTL znodes could not be told from persistent ones.
    bool hasQuotas = true;  ///< False if the quotas could not be read.
};

/// Returns the subtree at `path`. `tree` must have been read with TreeDetail::Everything. Fails if the znode at `path`
/// is missing, unreadable or reserved.
Result<SubtreeFile> exportSubtree(const tree::Tree& tree, const std::string& path, EnsembleAccess access);
/// Returns one line for each of the file's unreadable znodes.
QStringList unreadableLines(const SubtreeFile& file);
/// Returns one sentence for each property of the source that the export could not check.
QStringList uncheckedLines(const SubtreeFile& file);

/// Returns the limits of the quota that is set on `path` itself, or nullopt if there is none.
std::optional<std::string> quotaOf(const tree::Tree& tree, const std::string& path);
/// Returns false if the text form of the ACL would be read as a different ACL, for example if an ID has a comma.
bool hasTextForm(const std::vector<tree::Acl>& acl);

/// Returns the value of a znode's field "data".
QJsonValue dataJson(const tree::Data& data);
/// Fails if the subtree is too large to be imported again.
Result<QByteArray> serializeSubtree(const SubtreeFile& file);
/// Saves exported znodes or data with mode 0600, because ACLs no longer protect them.
Result<void> saveExport(const QString& file, QByteArrayView bytes);
/// Parses an exported subtree. On failure, the error location is "line N" for malformed JSON and "line 1" for an
/// unsupported format or version. For other errors, the location is the invalid field, such as "root" or "znodes[3]".
Result<SubtreeFile> parseSubtree(const QByteArray& bytes);

}  // namespace qs::model
