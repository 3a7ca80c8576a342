// Checks of the AP store that compare what its servers have on disk.
#include <algorithm>

#include "engine/base/phrases.h"
#include "engine/invariants/healthy_core.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/store_ghost.h"

namespace qs::check {

namespace {

class NewestWins : public Checker {
public:
    NewestWins()
        : Checker("A-01", "Last writer wins",
                  "A server exposes the newest version of a znode that it has received, so servers that have received "
                  "the same writes have the same data.",
                  StoreGhost::kinds() |
                      trace::Kinds::of<trace::MessageSent, trace::MessageReceived, trace::MessageDropped>()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* sent = trace::as<trace::MessageSent>(r)) {
            onSent(r, *sent, tables);
        } else if (const auto* received = trace::as<trace::MessageReceived>(r)) {
            if (const auto write = m_writes.extract(received->sent))
                m_reached[{r.node, tables.zxid(write.mapped())}] = write.mapped();
        } else if (const auto* dropped = trace::as<trace::MessageDropped>(r)) {
            m_writes.erase(dropped->sent);
        } else if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            verify(r, *kept, tables);
        }
        m_ghost.observe(r, tables);
    }

private:
    void verify(const trace::Record& r, const trace::VersionStored& kept, const trace::Tables& tables) {
        const std::string path(tree::pathOf(tables.txn(kept.txn)->body));
        const StoreGhost::Versions& own = m_ghost.versions(r.node, path);
        const auto before = std::ranges::find(own, kept.replaced, &StoreGhost::Version::zxid);
        evaluated(before != own.end());
        const auto version = StoreGhost::versionOf(kept.txn, tables);
        if (before != own.end() && version.isBefore(*before))
            violated(r, say<Phrase::ShowsOlderVersion>(r.node, version.zxid, path, before->zxid));
    }

    void onSent(const trace::Record& r, const trace::MessageSent& sent, const trace::Tables& tables) {
        if (sent.kind == MessageKind::Write) m_writes.emplace(r.seq, sent.txn());
        if (sent.kind != MessageKind::Kept) return;
        const auto write = m_reached.extract({r.node, sent.zxid()});
        if (!write) return;
        const auto version = StoreGhost::versionOf(write.mapped(), tables);
        const std::string path(tree::pathOf(tables.txn(version.txn)->body));
        const auto covers = [&](const StoreGhost::Version* own) { return own && !own->isBefore(version); };
        evaluated(true);
        if (!covers(m_ghost.find(r.node, path)) && !covers(m_ghost.forgotten(r.node, path)))
            violated(r, say<Phrase::ConfirmsUnwritten>(r.node, version.zxid, path));
    }

    StoreGhost m_ghost;
    std::map<std::uint64_t, trace::TxnRef> m_writes;             ///< versions under way, by MessageSent record
    std::map<std::pair<NodeId, Zxid>, trace::TxnRef> m_reached;  ///< versions that a server has not confirmed yet
};

class DeletedStaysDeleted : public Checker {
public:
    DeletedStaysDeleted()
        : Checker("A-04", "No resurrection", "A deleted znode reappears only through a write with a later timestamp.",
                  StoreGhost::kinds()) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (const auto* kept = trace::as<trace::VersionStored>(r)) {
            const std::string path(tree::pathOf(tables.txn(kept->txn)->body));
            const StoreGhost::Version* deletion = m_ghost.forgotten(r.node, path);
            const auto version = StoreGhost::versionOf(kept->txn, tables);
            evaluated(deletion != nullptr);
            if (deletion && !version.isDeletion && version.isBefore(*deletion))
                violated(r, say<Phrase::DeletedReturns>(path, r.node, version.zxid, deletion->zxid));
        }
        m_ghost.observe(r, tables);
    }

private:
    StoreGhost m_ghost;
};

class AgreeLater : public Checker {
public:
    explicit AgreeLater(const trace::Setting& setting)
        : Checker("A-02", "Eventual consistency",
                  "Once faults and writes stop, all servers converge to the same data in bounded time."),
          m_limits(setting.limits),
          m_all(setting.membership.all()),
          m_faults(setting.membership) {}

    void observe(const trace::Record& r, const trace::Tables& tables) override {
        if (!m_judged && r.at > m_since + timeout()) verify(r);
        m_ghost.observe(r, tables);
        const bool disturbed = m_faults.observe(r, tables);
        const auto* kept = trace::as<trace::VersionStored>(r);
        const bool isNew = kept && tables.zxid(kept->txn).epoch().value == r.node.value;
        if (!disturbed && !isNew) return;
        m_since = std::max(r.at, m_faults.quietSince());
        m_judged = false;
    }

private:
    /// Servers compare themselves when their digests differ twice in a row, and then bring some tens of znodes to the
    /// same version at a time.
    VirtualTime timeout() const {
        constexpr std::int64_t ZnodesATick = 32;
        std::size_t maxZnodes = 0;
        for (const NodeId node : m_all.nodes())
            maxZnodes = std::max(maxZnodes, m_ghost.of(node).znodes.size());
        const std::int64_t ticks = 8 + static_cast<std::int64_t>(maxZnodes) / ZnodesATick;
        return VirtualTime{ticks * m_limits.tick.us + 20 * m_limits.connectTimeout.us};
    }

    void verify(const trace::Record& r) {
        m_judged = true;
        const bool isWhole = m_faults.nodes() == m_all;
        evaluated(isWhole);
        if (!isWhole) return;
        const std::vector<NodeId> nodes = m_all.nodes();
        for (const NodeId node : nodes) {
            if (m_ghost.of(node).live == m_ghost.of(nodes.front()).live) continue;
            return violated(r,
                            say<Phrase::StaysApart>(toString(m_since), toString(r.at - m_since), node, nodes.front()));
        }
    }

    TimeLimits m_limits;
    NodeSet m_all;
    HealthyCore m_faults;
    StoreGhost m_ghost;
    VirtualTime m_since;    ///< time of the last disturbance, or of the last write of a client
    bool m_judged = false;  ///< since then
};

}  // namespace

std::unique_ptr<Checker> newestWins() {
    return makeChecker<NewestWins>();
}
std::unique_ptr<Checker> deletedStaysDeleted() {
    return makeChecker<DeletedStaysDeleted>();
}
std::unique_ptr<Checker> serversAgreeLater(const trace::Setting& setting) {
    return makeChecker<AgreeLater>(setting);
}

}  // namespace qs::check
