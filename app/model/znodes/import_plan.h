// Compares an exported subtree with its destination, and plans the steps that make them equal. SubtreeImport carries
// out the steps. subtree_file.md states what an import guarantees.
#pragma once

#include <map>
#include <optional>

#include "app/model/znodes/copy_difference.h"
#include "app/model/znodes/subtree_file.h"

namespace qs::model {

/// The only way to raise a sequence counter by one is to create and delete a child. This limit on the sum of all
/// increases keeps an import within a few minutes.
inline constexpr std::uint64_t MaxSequenceIncrease = 1'000'000;

struct ImportOptions {
    std::string target;  ///< The path of the copy's root.
    EnsembleAccess access = {};
    bool overwrites = false;  ///< Whether to replace the data and ACLs of existing znodes.
};

/// Returns true if the ACL grants the permission to every client.
bool isOpenFor(const tree::AclList& acl, tree::AclPermission permission);
/// Returns the entry that marks a temporary ACL, so that a repeated import recognizes it. The entry grants nothing.
tree::Acl unfinishedImportMarker();

/// One znode of the copy. The import updates this state as its requests succeed.
struct ImportedZnode {
    std::string path;
    const SubtreeZnode* source = nullptr;    ///< Null if the export omitted the znode.
    std::optional<std::size_t> parent = {};  ///< An index into ImportPlan::znodes, or nullopt for the root.
    tree::AclList originalAcl = {};          ///< The ACL before the import, or null if the znode did not exist.
    std::int32_t version = 0;
    std::int32_t aversion = 0;
    std::uint32_t sequence = 0;
    bool isLeftOut = false;    ///< The import writes neither the znode nor its descendants.
    bool hasData = false;      ///< The znode is known to have the source's data.
    bool mayHaveData = false;  ///< The response to writing the data was lost.
    bool hasAcl = false;       ///< The znode is known to have the source's ACL.
    /// The data is too large for a create request, which also contains the ACL. A separate request writes it.
    bool isOversized = false;
    bool needsUnlocking = false;  ///< The import needs permissions that the source's ACL may deny.
    bool isUnlocked = false;      ///< The znode has a temporary ACL that grants those permissions.
    bool isWritten = false;       ///< A request has created or changed the znode.
};

struct ImportStep {
    enum class Action : std::uint8_t { Create, Unlock, SetData, RaiseSequence, SetAcl };
    std::size_t znode = 0;  ///< An index into ImportPlan::znodes.
    Action action = Action::Create;
};

struct ImportPlan {
    std::vector<ImportedZnode> znodes;
    std::vector<ImportStep> steps;
    std::uint64_t sequenceIncrease = 0;  ///< The sum over all RaiseSequence steps.
    /// The known differences, keyed by the index of the znode and the aspect.
    std::map<std::pair<std::size_t, CopyDifference::Aspect>, CopyDifference> differences;

    /// Records a difference, unless the znode is left out. A difference of the whole znode leaves it out.
    void addDifference(std::size_t znode, CopyDifference::Aspect aspect, CopyDifference::Cause cause,
                       tree::ErrorCode error = tree::ErrorCode::Ok);
};

/// `destination` must contain the file's znodes as far as they exist, read with TreeDetail::Everything. `file` must
/// outlive the plan.
ImportPlan planImport(const SubtreeFile& file, const tree::Tree& destination, const ImportOptions& options);

}  // namespace qs::model
