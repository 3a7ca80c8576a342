#include "engine/protocols/eventual/core.h"

#include <utility>

#include "engine/base/check.h"

namespace qs::eventual {

Core::Core(const Config& config, const Durable& disk, VirtualTime now)
    : m_config(config), m_now(now), m_disk(disk), m_accepted(disk.versions) {
    for (const NodeId server : config.servers.nodes()) {
        if (server != config.self) m_peers.push_back(server);
    }

    // The wall clock may have gone back while the server was down. New writes must still win against those on disk.
    m_clock.observe(disk.newestTimestamp);
    m_clock.observe(disk.stableUpTo);
    m_clock.observe({.timeMs = 0, .counter = disk.maxCounter, .node = {}});
}

std::optional<VersionSet> Core::acceptClientWrite(SessionId session, std::int32_t xid, tree::TxnBody body,
                                                  const VersionVector& context, Effects& out) {
    const Timestamp stamp = m_clock.next(wallMs(), m_config.self);
    const auto version = std::make_shared<const tree::Txn>(tree::Txn{
        .session = session, .cxid = xid, .zxid = zxidOf(stamp), .timeMs = stamp.timeMs, .body = std::move(body)});

    const VersionSet* before = m_accepted.find(tree::pathOf(version->body));
    VersionSet after = m_config.rules.keepsSiblings ? applyClientWrite(before, version, context) : VersionSet(version);

    // The clock has observed every version on this server, so the new version is always the newest.
    const bool isNewest = m_accepted.merge(after);
    QS_CHECK(isNewest || QS_MUTANT(ClockIgnoresOthers));
    if (!isNewest) return std::nullopt;

    persist(SaveVersions{after}, out);
    return after;
}

void Core::acceptReplicatedWrite(const VersionSet& received, Effects& out) {
    // If the peer's clock is ahead, a later local write would otherwise lose to the version that it overwrites.
    for (const tree::TxnPtr& version : received.versions)
        m_clock.observe(timestampOf(*version));

    const VersionSet current = withoutObsolete(received);
    if (current.versions.empty()) return;

    const bool hasChanged = m_accepted.merge(current);
    if (hasChanged) persist(SaveVersions{current}, out);
}

/// Removes the versions that every server once had, and that this server has since overwritten or deleted. A delayed
/// message would otherwise resurrect a znode whose tombstone has been purged.
VersionSet Core::withoutObsolete(const VersionSet& received) const {
    const VersionSet* own = m_accepted.find(tree::pathOf(received.newest()->body));

    VersionSet current = received;
    std::erase_if(current.versions, [&](const tree::TxnPtr& version) {
        const bool wasFullyReplicated = timestampOf(*version) <= m_disk.stableUpTo;
        const bool isStillStored = own && contains(own->versions, *version);
        return wasFullyReplicated && !isStillStored;
    });
    return current;
}

bool Core::isObsolete(const std::string& path, const Timestamp& stamp) const {
    const bool wasFullyReplicated = stamp <= m_disk.stableUpTo;
    return wasFullyReplicated && !m_accepted.find(path);
}

void Core::purgeTombstones(const PurgeTombstones& purge, Effects& out) {
    m_isPurging = true;
    persist(purge, out);
}

/// Requests a disk write. disk() does not reflect `op` until onPersisted() applies it.
void Core::persist(DurableOp op, Effects& out) {
    ++m_lastPersistId;
    m_pendingWrites.push_back(Persist{m_lastPersistId, std::move(op)});
    out.push_back(m_pendingWrites.back());
}

/// Applies the disk writes up to and including `id` to the durable state.
void Core::onPersisted(std::uint64_t id) {
    m_lastDurableId = id;
    while (!m_pendingWrites.empty() && m_pendingWrites.front().id <= id) {
        const DurableOp& op = m_pendingWrites.front().op;
        eventual::apply(op, m_disk);

        // Purging any earlier would let a delayed version in, because isObsolete() relies on the durable stableUpTo.
        if (const auto* purge = std::get_if<PurgeTombstones>(&op)) {
            m_accepted.purgeTombstones(purge->cutoff);
            m_isPurging = false;
        }
        m_pendingWrites.pop_front();
    }
}

void Core::scheduleRetry(Effects& out) {
    if (m_isRetryScheduled) return;

    m_isRetryScheduled = true;
    out.push_back(SetTimer{TimerKind::Retransmit, m_config.retryInterval});
}

}  // namespace qs::eventual
