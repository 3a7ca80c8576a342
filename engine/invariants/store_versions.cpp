// AP store checkers that compare the servers' disks.
#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/invariants/durable_versions.h"
#include "engine/invariants/healthy_core.h"
#include "engine/invariants/properties.h"

namespace qs::invariants {

namespace {

class LastWriterWins : public Checker {
public:
    LastWriterWins()
        : Checker("A-01", "Last writer wins",
                  "Each server serves the newest znode version it has received, so servers that have received the same "
                  "writes have the same data.",
                  DurableVersions::eventTypes() |
                      trace::EventTypeSet::of<trace::MessageSent, trace::MessageReceived, trace::MessageDropped>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            onSent(r, *sent, tables);
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (const auto write = m_writes.extract(received->sent))
                m_received[{r.node, tables.zxid(write.mapped())}] = write.mapped();
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            m_writes.erase(dropped->sent);
        } else if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            verify(r, *kept, tables);
        }
        m_versions.observe(r, tables);
    }

private:
    void verify(const trace::Record& r, const trace::VersionStored& kept, const trace::Tables& tables) {
        const std::string path(tree::pathOf(tables.txn(kept.txn)->body));
        const DurableVersions::Versions& own = m_versions.versions(r.node, path);
        const auto before = std::ranges::find(own, kept.replaced, &DurableVersions::Version::zxid);
        recordEvaluation(before != own.end());
        const auto version = DurableVersions::versionOf(kept.txn, tables);
        if (before != own.end() && version.isBefore(*before))
            reportViolation(r, makeText<Phrase::VersionRegressed>(r.node, version.zxid, path, before->zxid));
    }

    void onSent(const trace::Record& r, const trace::MessageSent& sent, const trace::Tables& tables) {
        if (sent.kind == MessageKind::Write) m_writes.emplace(r.seq, sent.txn());
        if (sent.kind != MessageKind::Kept) return;
        const auto write = m_received.extract({r.node, sent.zxid()});
        if (!write) return;
        const auto version = DurableVersions::versionOf(write.mapped(), tables);
        const std::string path(tree::pathOf(tables.txn(version.txn)->body));
        const auto covers = [&](const DurableVersions::Version* own) { return own && !own->isBefore(version); };
        recordEvaluation(true);
        if (!covers(m_versions.newestVersion(r.node, path)) && !covers(m_versions.purgedTombstone(r.node, path)))
            reportViolation(r, makeText<Phrase::AckedUnpersistedVersion>(r.node, version.zxid, path));
    }

    DurableVersions m_versions;
    std::map<std::uint64_t, trace::TxnRef> m_writes;  ///< versions in flight, keyed by MessageSent record
    /// Versions that a server has received but not yet acknowledged.
    std::map<std::pair<NodeId, Zxid>, trace::TxnRef> m_received;
};

class NoResurrection : public Checker {
public:
    NoResurrection()
        : Checker("A-04", "No resurrection", "A deleted znode reappears only through a write with a later timestamp.",
                  DurableVersions::eventTypes()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            const std::string path(tree::pathOf(tables.txn(kept->txn)->body));
            const DurableVersions::Version* deletion = m_versions.purgedTombstone(r.node, path);
            const auto version = DurableVersions::versionOf(kept->txn, tables);
            recordEvaluation(deletion != nullptr);
            if (deletion && !version.isDeletion && version.isBefore(*deletion))
                reportViolation(r,
                                makeText<Phrase::DeletedZnodeResurrected>(path, r.node, version.zxid, deletion->zxid));
        }
        m_versions.observe(r, tables);
    }

private:
    DurableVersions m_versions;
};

class Convergence : public Checker {
public:
    explicit Convergence(const trace::EnsembleSettings& settings)
        : Checker("A-02", "Eventual consistency",
                  "Once faults and writes stop, all servers converge to the same data in bounded time."),
          m_limits(settings.timeLimits),
          m_all(settings.membership.allMembers()),
          m_faults(settings.membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (!m_checked && r.at > m_since + timeout()) verify(r);
        m_versions.observe(r, tables);
        const bool disturbed = m_faults.observe(r, tables);
        const auto* kept = trace::as<trace::VersionStored>(r);
        const bool isNew = kept && tables.zxid(kept->txn).epoch().value == r.node.value;
        if (!disturbed && !isNew) return;
        m_since = std::max(r.at, m_faults.lastFaultTime());
        m_checked = false;
    }

private:
    /// Returns the time allowed for convergence. Anti-entropy starts when two servers' digests differ twice in a row,
    /// and then repairs a few dozen znodes at a time.
    VirtualTime timeout() const {
        constexpr std::int64_t ZnodesPerTick = 32;
        std::size_t maxZnodes = 0;
        for (const NodeId node : m_all.nodes())
            maxZnodes = std::max(maxZnodes, m_versions.serverState(node).znodes.size());
        const std::int64_t ticks = 8 + static_cast<std::int64_t>(maxZnodes) / ZnodesPerTick;
        const std::int64_t roundTripUs = m_limits.connectTimeout.us + 2 * m_faults.longestOneWayTime(m_all).us;
        return VirtualTime{ticks * m_limits.tick.us + 20 * roundTripUs};
    }

    void verify(const trace::Record& r) {
        m_checked = true;
        const bool allHealthy = m_faults.nodes() == m_all;
        recordEvaluation(allHealthy);
        if (!allHealthy) return;
        const std::vector<NodeId> nodes = m_all.nodes();
        for (const NodeId node : nodes) {
            if (m_versions.serverState(node).liveDigest == m_versions.serverState(nodes.front()).liveDigest) continue;
            return reportViolation(
                r, makeText<Phrase::NotConverged>(toString(m_since), toString(r.at - m_since), node, nodes.front()));
        }
    }

    TimeLimits m_limits;
    NodeSet m_all;
    HealthyCore m_faults;
    DurableVersions m_versions;
    VirtualTime m_since;     ///< time of the last fault or client write
    bool m_checked = false;  ///< convergence has been checked since m_since
};

}  // namespace

void addStoreVersionCheckers(const trace::EnsembleSettings& settings, std::vector<std::unique_ptr<Checker>>& out) {
    out.push_back(makeChecker<LastWriterWins>());
    out.push_back(makeChecker<Convergence>(settings));
    out.push_back(makeChecker<NoResurrection>());
}

}  // namespace qs::invariants
