#include <algorithm>
#include <map>

#include "engine/base/phrases.h"
#include "engine/invariants/identities.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/read_only_servers.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// Detects leaks like CVE-2024-23944, in which watch events reveal the paths of znodes that the client may not read.
/// The client needs READ permission on the event's znode, either before or after the change. Events for a znode that
/// existed neither before nor after the change are skipped, because setWatches sends such events for deleted znodes.
class EventsNeedRead : public TreeChecker {
public:
    EventsNeedRead()
        : TreeChecker("S-16", "Watch events require READ",
                      "A client never receives a watch event for a znode that it lacks permission to read, even after "
                      "reconnecting.",
                      ReadOnlyServers::eventTypes() | ConnectionIdentities::eventTypes() |
                          trace::EventTypeSet::of<trace::Applied, trace::TreeReset, trace::WatchFired>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        m_readOnly.update(r);
        m_identities.update(r);
        if (const auto* applied = trace::as<trace::Applied>(r)) {
            m_lastApplied[r.node] = applied->zxid;
        } else if (const auto* reset = trace::as<trace::TreeReset>(r)) {
            m_lastApplied[r.node] = reset->zxid;
        } else if (const auto* fired = trace::as<trace::WatchFired>(r)) {
            if (!m_readOnly.contains(r.node)) verify(r, *fired, tables.text(fired->path));
        }
    }

private:
    void verify(const trace::Record& r, const trace::WatchFired& fired, const std::string& path) {
        const Zxid at = m_lastApplied[r.node];
        if (!m_tree->knows(at)) return;
        std::vector<const CommittedTree::CommittedZnodeState*> states =
            m_tree->statesBetween(path, CommittedTree::precedingZxid(at), at);
        states.push_back(m_tree->findZnode(path, CommittedTree::precedingZxid(at)));
        std::erase_if(states, [](const CommittedTree::CommittedZnodeState* n) { return !n || !n->exists; });
        if (states.empty()) return;
        const IdentityHashes& identities = m_identities.identitiesOf(fired.connection);
        const auto guarded = [](const CommittedTree::CommittedZnodeState* n) { return isRestrictedAcl(n->znode.acl); };
        const auto readable = [&](const CommittedTree::CommittedZnodeState* n) {
            return aclPermits(n->znode.acl, tree::AclPermission::Read, identities).value_or(true);
        };
        recordEvaluation(std::ranges::any_of(states, guarded));
        if (!std::ranges::any_of(states, readable)) {
            reportViolation(r, makeText<Phrase::EventWithoutReadPermission>(fired.session, path));
        }
    }

    ConnectionIdentities m_identities;
    std::map<NodeId, Zxid> m_lastApplied;
    ReadOnlyServers m_readOnly;
};

}  // namespace

std::unique_ptr<Checker> makeEventPermissionChecker() {
    return makeChecker<EventsNeedRead>();
}

}  // namespace qs::invariants
