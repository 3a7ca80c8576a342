// File that a subtree is exported to and imported from: JSON that can hold binary data. The format is described in
// subtree_file.md.
#pragma once

#include <QByteArray>
#include <vector>

#include "app/views/znodes/actions/subtree.h"
#include "engine/base/result.h"

namespace qs::app {

struct SubtreeFile {
    std::string root;                  ///< path that the subtree was exported from
    Zxid zxid;                         ///< last transaction that the exporting replica had applied
    std::vector<SubtreeZnode> znodes;  ///< znodes of the subtree, parents before their children; not empty
};

QByteArray writeSubtree(const SubtreeFile& file);
/// Errors: the place is "line N" if the JSON is broken, "line 1" if it is another format or version, else the wrong
/// field, like "root" or "znodes[3]".
Result<SubtreeFile> readSubtree(const QByteArray& bytes);

}  // namespace qs::app
