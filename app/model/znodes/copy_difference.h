// A difference between an exported subtree and its copy, with the reason for it.
#pragma once

#include <QString>
#include <cstdint>
#include <string>

#include "engine/zookeeper/tree/txn.h"

namespace qs::model {

struct CopyDifference {
    /// What differs. `Znode` is the znode as a whole, and replaces all other differences of that znode.
    enum class Aspect : std::uint8_t { Znode, Data, Acl, Kind, Sequence, Quota };
    enum class Cause : std::uint8_t {
        NotExported,
        ParentLeftOut,
        ReservedPath,
        EphemeralSource,
        EphemeralDestination,
        UnreadableDestination,
        NotOverwritten,
        HiddenAcl,
        HiddenKind,
        FixedKind,
        NullInCommand,
        AclInCommand,
        WouldExposeNewData,
        WouldExposeOldData,
        SequenceTooHigh,
        QuotaNotImported,
        Rejected,
        Oversized,
        OutcomeUnknown,
        Stopped,
    };

    std::string path;  ///< The path in the copy.
    Aspect aspect = Aspect::Znode;
    Cause cause = Cause::Rejected;
    tree::ErrorCode error = tree::ErrorCode::Ok;  ///< The server's response, if the cause is Rejected.
};

/// Returns false if the import could not find out whether the copy differs.
bool isCertain(const CopyDifference& difference);
/// Returns the aspect's name in JSON output.
const char* aspectKey(CopyDifference::Aspect aspect);
/// Returns the cause as a sentence fragment.
QString causeText(const CopyDifference& difference);
/// Returns one line with the path, the aspect and the cause.
QString differenceText(const CopyDifference& difference);

}  // namespace qs::model
