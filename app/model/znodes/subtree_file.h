// The file format for exporting and importing subtrees: JSON with support for binary data. See subtree_file.md.
#pragma once

#include <QByteArray>
#include <QJsonValue>
#include <vector>

#include "app/model/znodes/subtree.h"
#include "engine/base/result.h"

namespace qs::app {

inline constexpr std::size_t MaxSubtreeFileBytes = std::size_t{256} << 20U;

struct SubtreeFile {
    std::string rootPath;              ///< The path from which the subtree was exported.
    Zxid zxid;                         ///< The last transaction applied by the source replica.
    std::vector<SubtreeZnode> znodes;  ///< Parents before children. Never empty.
};

/// Returns the value of a znode's field "data".
QJsonValue dataJson(const tree::Data& data);
QByteArray serializeSubtree(const SubtreeFile& file);
/// Parses an exported subtree. On failure, the error location is "line N" for malformed JSON and "line 1" for an
/// unsupported format or version. For other errors, the location is the invalid field, such as "root" or "znodes[3]".
Result<SubtreeFile> parseSubtree(const QByteArray& bytes);

}  // namespace qs::app
