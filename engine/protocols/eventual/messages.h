// Messages between AP store servers. They may be lost, duplicated or reordered.
// Source: DeCandia et al., "Dynamo" (SOSP'07), sections 4.6 and 4.7.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "engine/protocols/eventual/versions.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::eventual {

/// Replicates the sender's versions of a znode. The receiver replies with WriteAck. If siblings are enabled and the
/// receiver has additional versions, it also replies with Write.
struct Write {
    VersionSet versionSet;
    std::uint64_t inReplyTo = 0;  ///< the Read::queryId of the request being answered, or 0 if this is not a reply
};
/// Acknowledges that the sender has this revision or a later one on disk.
struct WriteAck {
    std::string path;
    Revision revision;
    std::uint64_t inReplyTo = 0;
};
/// Reports the sender's revision of a znode. A receiver with a newer revision replies with Write. A receiver with an
/// older one replies with Read.
struct Read {
    std::string path;
    Revision revision;
    /// The ID of a quorum read, or 0 for any other read. For a quorum read, a receiver with the same revision replies
    /// with WriteAck.
    std::uint64_t queryId = 0;
    std::uint64_t inReplyTo = 0;
};
/// Digest of all versions on the sender's disk, broadcast periodically.
struct Digest {
    std::uint64_t rootDigest = 0;
    Timestamp stableUpTo;  ///< the sender has purged its fully replicated tombstones up to this timestamp
};
/// Lists the digests of a znode's children for a server whose digest differs. The receiver reconciles the znode as it
/// would for a Read, and replies with a List for each child whose digest differs.
struct List {
    std::string path;
    Revision revision;
    std::vector<Versions::ChildDigest> childDigests;
};
using Message = std::variant<Write, WriteAck, Read, Digest, List>;

/// Returns the MessageSent event for `message`. The driver adds the receiver and the time. For a Write, the event's
/// transaction is the newest version. For other messages, the event's text is the path.
trace::EmittedEvent describe(const Message& message);

}  // namespace qs::eventual
