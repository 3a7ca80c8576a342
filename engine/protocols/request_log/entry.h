// The entries of a log that holds requests. In Multi-Paxos, a new leader can choose slot 28 of its predecessor without
// slot 27, so a slot cannot hold a result that was computed from earlier slots, as in ZAB. It holds a request, with
// everything that its execution reads. Source: van Renesse and Altinbuken, "Paxos Made Moderately Complex", section 2.
#pragma once

#include <memory>

#include "engine/base/ballot.h"
#include "engine/protocols/common/request.h"
#include "engine/trace/record/record.h"

namespace qs::request_log {

/// A position in the log, starting at 1. The zxid of a transaction is the slot that produced it.
using Slot = std::uint64_t;
/// One server's attempt to lead: a number that only grows, and that server. Multi-Paxos calls it a ballot.
using Term = Ballot;

/// Identifies a request by the server that forwarded it. A session and an xid would not do, because some clients
/// restart their xids on every connection.
struct RequestId {
    NodeId server;
    std::uint32_t boot = 0;    ///< Increases each time the server starts. It is on disk before it is used.
    std::uint64_t number = 0;  ///< Counts the requests of one boot, starting at 1.
    auto operator<=>(const RequestId&) const = default;
    /// Whether the leader has appended the request of its own client, and will never do so again, as in basic Raft.
    /// Such a request has the boot number 0. It cannot be a duplicate, and its session is not in the log.
    bool isDirect() const { return boot == 0; }
    /// Whether this request is the next one after `last`, which belongs to the same server. The first request of a
    /// boot follows every request of an earlier boot.
    bool follows(const RequestId& last) const {
        if (boot > last.boot) return number == 1;
        return boot == last.boot && number == last.number + 1;
    }
};

/// Binds an existing session to the server that forwards this operation.
struct ResumeSession {
    std::int32_t timeoutMs = 0;
    /// The last slot that the server had executed when it made this request. See ReplicatedState::lastResumptions.
    Slot knownSlot = INT64_MAX;
};

struct ClientRequest {
    RequestId id;
    SessionId session;
    std::int32_t cxid = 0;
    std::variant<protocols::ForwardedOp, ResumeSession> op;
    tree::Identities identities;
    std::string encoded = {};  ///< All other members, encoded once by makeRequest().

    /// Returns the path of the znode that the request changes, or an empty string if there is not exactly one.
    std::string_view path() const;
    /// See Entry::label().
    std::string label() const;
};
using RequestPtr = std::shared_ptr<const ClientRequest>;
/// Fills in ClientRequest::encoded, and makes the request immutable.
RequestPtr makeRequest(ClientRequest request);

/// Fills a slot in which nothing can have been chosen.
struct NoOp {};
/// Marks the end of a leader's recovery. Every entry that an earlier leader could have had chosen precedes it.
struct Leads {};
struct ExpireSession {
    SessionId session;
};
/// Deletes an empty container or an expired TTL znode.
struct CleanUp {
    std::string path;
};

struct Entry {
    /// The alternatives are in the order of trace::EntryKind.
    using Command = std::variant<NoOp, Leads, RequestPtr, ExpireSession, CleanUp>;
    Command command;
    Term origin;              ///< The term of the leader that created the entry. Later leaders propose it unchanged.
    std::int64_t timeMs = 0;  ///< That leader's wall clock, in ms since 1970.
    tree::ValidationOptions rules;  ///< That leader's settings.
    /// The result that the leader has computed. Null unless Rule::MultiPaxosRequestsInSlots is off.
    tree::TxnPtr result = nullptr;

    trace::EntryKind kind() const { return static_cast<trace::EntryKind>(command.index()); }
    /// Returns the client's request, or null if the leader created the entry on its own.
    const ClientRequest* request() const;
    /// Returns a hash that distinguishes the entries that can be proposed for one slot. It covers the origin, the time,
    /// the kind and the request ID, but not the content.
    std::uint64_t fingerprint() const;
    /// Returns a summary in untranslated protocol terms, such as "setData /a=1" or "no-op".
    std::string label() const;
    /// Returns the approximate size of the encoded entry in bytes.
    std::size_t size() const;
};
using EntryPtr = std::shared_ptr<const Entry>;

/// Writes an entry in Jute:
///
///   entry   = i64 origin, i64 time, bool extendedTypes, bool enforceQuota, bool skipAcl, i32 kind, body,
///             ustring result (usually empty)
///   body    = nothing (no-op, leads) | ustring request | i64 session (expiry) | ustring path (cleanup)
///   request = i32 server, i32 boot, i64 number, i64 session, i32 cxid, vector identities, bool resumes,
///             (i32 timeout and i64 known slot if it resumes, otherwise the output of protocols::writeForwardedOp())
void writeEntry(codec::JuteWriter& w, const Entry& entry);
/// Reads the output of writeEntry(). If the entry is invalid, sets an error in `r` and returns null.
EntryPtr readEntry(codec::JuteReader& r);
/// Reads a ustring that holds ClientRequest::encoded. If it is invalid, sets an error in `r` and returns null.
RequestPtr readRequest(codec::JuteReader& r);
void writeRequestId(codec::JuteWriter& w, const RequestId& id);
RequestId readRequestId(codec::JuteReader& r);
/// Reads an i32 server ID, and sets an error in `r` if it is out of range.
NodeId readServerId(codec::JuteReader& r);

}  // namespace qs::request_log
