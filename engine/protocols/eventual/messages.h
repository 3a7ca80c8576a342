// Messages between the servers of the AP store, as values. They may be lost, repeated, and overtake each other.
// Source: DeCandia et al., "Dynamo" (SOSP'07), sections 4.6 and 4.7.
#pragma once

#include <string>
#include <variant>
#include <vector>

#include "engine/protocols/eventual/versions.h"
#include "engine/trace/record/emitted_event.h"

namespace qs::eventual {

/// What the sender knows of a znode, for a server that may lack some of it. Answered by Kept. Where there are siblings,
/// a receiver that knows more answers with Write as well.
struct Write {
    VersionSet versionSet;
    std::uint64_t inReplyTo = 0;  ///< the question (Read::asks) of the receiver that this answers; 0: none
};
/// The sender has on disk what has this mark, or more.
struct WriteAck {
    std::string path;
    Revision revision;
    std::uint64_t inReplyTo = 0;
};
/// The sender knows so much of the znode. A receiver that knows more answers with Write, and one that knows less with
/// Read.
struct Read {
    std::string path;
    Revision revision;
    /// Number of a question for a client that waits: a receiver that knows the same answers, too, with Kept. 0: none.
    std::uint64_t queryId = 0;
    std::uint64_t inReplyTo = 0;
};
/// To all servers, again and again: digest of all versions that the sender has on disk.
struct Digest {
    std::uint64_t sum = 0;
    Timestamp stableUpTo;  ///< the sender has forgotten all deletions up to this stamp, which every server had
};
/// Versions::partsOf() the path, for a server whose digest differs. The receiver treats the path itself as for Read,
/// and answers with a List for each part that differs.
struct List {
    std::string path;
    Revision revision;
    std::vector<Versions::ChildDigest> parts;
};
using Message = std::variant<Write, WriteAck, Read, Digest, List>;

/// The MessageSent event of `message`, without receiver and time, which the driver adds. Its transaction is the newest
/// version in a Write, its text the path in the others.
trace::EmittedEvent describe(const Message& message);

}  // namespace qs::eventual
