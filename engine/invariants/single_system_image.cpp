#include <algorithm>
#include <map>

#include "engine/base/containers.h"
#include "engine/base/phrases.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

/// Checks that a session never sees an older state. After a reconnect, the baseline is the last zxid that the client
/// reports. This accounts for responses that were lost in transit, and also works for external clients.
class SingleSystemImage : public Checker {
public:
    SingleSystemImage()
        : Checker("S-02", "Single system image",
                  "A client never sees an older state than it has already seen, even after moving to another server.",
                  trace::EventTypeSet::of<trace::SessionOpened, trace::ClientReturn, trace::ClientDisconnected,
                                          trace::NodeKilled>()) {}

    void observe(const trace::Record& r, const trace::Tables&) override {
        if (const auto* opened = trace::as<trace::SessionOpened>(r)) {
            m_seen[opened->session] = {r.node, opened->connection, opened->lastZxidSeen, opened->resumed};
            return;
        }
        if (trace::as<trace::NodeKilled>(r)) {
            std::erase_if(m_seen, [&](const auto& each) { return each.second.server == r.node; });
            return;
        }
        if (const auto* gone = trace::as<trace::ClientDisconnected>(r)) {
            const auto left = m_seen.find(gone->session);
            if (left != m_seen.end() && left->second.connection == gone->connection) m_seen.erase(left);
            return;
        }
        const auto* e = trace::as<trace::ClientReturn>(r);
        if (!e || e->zxid == Zxid{} || e->zxid == Zxid{UINT64_MAX}) return;  // The reply has no zxid.
        auto* found = findValue(m_seen, e->session);
        if (!found || found->connection != e->connection) return;
        Seen& seen = *found;
        recordEvaluation(seen.moved && seen.zxid > Zxid{});
        if (e->zxid < seen.zxid) {
            reportViolation(r, makeText<Phrase::SeesOlderState>(e->session, e->zxid, seen.zxid));
        }
        seen.zxid = std::max(seen.zxid, e->zxid);
        seen.moved = false;
    }

private:
    /// The latest state that a connected session's client has seen.
    struct Seen {
        NodeId server;
        ConnectionId connection;  ///< the session's latest connection; the client ignores older ones
        Zxid zxid;                ///< highest zxid that the client has seen
        bool moved = false;       ///< the next reply is the first one on a new connection
    };
    std::map<SessionId, Seen> m_seen;
};

}  // namespace

std::unique_ptr<Checker> makeSingleSystemImageChecker() {
    return makeChecker<SingleSystemImage>();
}

}  // namespace qs::invariants
