#include "engine/analysis/incidents/usage_monitor.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::analysis {

namespace {

constexpr VirtualTime MaxHerdPause = VirtualTime::ofMs(30'000);
/// All servers that keep up send the events of a change within this time.
constexpr VirtualTime MaxNotificationTime = VirtualTime::ofMs(2000);
/// A process that has added nothing for this long has stopped growing.
constexpr VirtualTime MaxGrowthPause = VirtualTime::ofMs(600'000);

/// A program that starts up also adds many things, but only for a moment.
bool isGrowth(Resource resource, std::int64_t added, int risingSamples) {
    switch (resource) {
        case Resource::Sessions:
            // The second limit is just below ZooKeeper's default for maxClientCnxns.
            return (added >= 12 && risingSamples >= 5) || added >= 50;
        case Resource::Watches:
            return added >= 200 && risingSamples >= 8;
        case Resource::Znodes:
            break;
    }
    return added >= 1000 && risingSamples >= 8;
}

std::int64_t znodeBalanceOf(const tree::TxnBody& body) {
    const auto balanceOf = [](const auto& operation) -> std::int64_t {
        if (std::holds_alternative<tree::CreateTxn>(operation)) return 1;
        return std::holds_alternative<tree::DeleteTxn>(operation) ? -1 : 0;
    };
    if (const auto* closed = std::get_if<tree::CloseSessionTxn>(&body)) return -std::ssize(closed->paths);

    const auto* multi = std::get_if<tree::MultiTxn>(&body);
    if (!multi || multi->hasFailed()) return balanceOf(body);

    std::int64_t out = 0;
    for (const tree::TxnPart& part : multi->parts)
        out += balanceOf(part);
    return out;
}

}  // namespace

UsageMonitor::UsageMonitor(const ClientDirectory& sessions, SymptomSink& sink)
    : m_sessions(sessions), m_sink(sink), m_herds(sink, MaxHerdPause) {}

void UsageMonitor::apply(const trace::Record& record, TableView tables) {
    for (const trace::TxnRef txn : m_sessions.newTxns())
        countZnodes(*tables.txn(txn));
    if (const auto* fired = trace::as<trace::WatchFired>(record)) onFired(record, *fired, tables);
}

// --- Watches ---------------------------------------------------------------------------------------------------------

void UsageMonitor::onFired(const trace::Record& record, const trace::WatchFired& fired, TableView tables) {
    const std::string& path = tables.text(fired.path).english;

    const trace::TxnRef change = m_sessions.lastApplied(record.node);
    const ClientProcess& watcher = m_sessions.ownerOf(fired.session);
    Notified& notified =
        m_notified.try_emplace(EventKey{tables.zxid(change), fired.path, fired.type}, Notified{record.at, watcher})
            .first->second;
    if (notified.watcher.key() != watcher.key()) notified.watcher = {};
    const bool isNewSession = notified.sessions.insert(fired.session).second;
    if (!isNewSession || notified.sessions.size() < MinHerdSize) return;

    // The znodes of a lock have a new name each time, so their herds are merged by the parent.
    const bool changesName =
        fired.type == tree::WatchEventType::NodeCreated || fired.type == tree::WatchEventType::NodeDeleted;
    Herd& herd =
        m_herds.add(changesName ? std::string(tree::parentPath(path)) + '/' : path, {}, notified.firstAt, record.at);
    if (notified.sessions.size() == MinHerdSize) ++herd.changeCount;
    if (notified.sessions.size() <= herd.sessionCount) return;

    const tree::Txn* txn = tables.txn(change);
    herd = {.path = path,
            .event = fired.type,
            .sessionCount = notified.sessions.size(),
            .changeCount = herd.changeCount,
            .writer = txn ? m_sessions.ownerOf(txn->session) : ClientProcess(),
            .watcher = notified.watcher.process()};
}

void UsageMonitor::check(VirtualTime now) {
    std::erase_if(m_notified, [now](const auto& each) { return now - each.second.firstAt > MaxNotificationTime; });
    m_herds.flush(now);
}

// --- Growth ----------------------------------------------------------------------------------------------------------

UsageMonitor::Usage* UsageMonitor::usageOf(SessionId session) {
    const ClientProcess& client = m_sessions.ownerOf(session);
    const std::string key = client.key();
    if (key.empty()) return nullptr;

    const auto [usage, isNew] = m_usages.try_emplace(key);
    if (isNew) {
        usage->second.client = client;
        usage->second.rises[Resource::Znodes].clusterBaseline = m_sampledZnodeBalance;
    }
    return &usage->second;
}

void UsageMonitor::countZnodes(const tree::Txn& txn) {
    const std::int64_t balance = znodeBalanceOf(txn.body);
    if (balance == 0) return;

    m_znodeBalance += balance;
    if (Usage* usage = usageOf(txn.session)) usage->counts[Resource::Znodes] += balance;
}

void UsageMonitor::recount() {
    for (auto& [key, usage] : m_usages)
        usage.counts[Resource::Sessions] = usage.counts[Resource::Watches] = 0;

    for (const auto& [id, session] : m_sessions.openSessions()) {
        Usage* usage = usageOf(id);
        if (!usage) continue;

        ++usage->counts[Resource::Sessions];
        for (const ConnectionSpan& connection : session.connections)
            usage->counts[Resource::Watches] += std::ssize(connection.activeWatches);
    }
}

void UsageMonitor::begin(VirtualTime now) {
    recount();
    for (auto& [key, usage] : m_usages)
        for (const auto& [resource, count] : usage.counts)
            usage.rises[resource] = {
                .baseline = count, .peak = count, .firstRiseAt = now, .lastRiseAt = now, .symptom = {}};
}

void UsageMonitor::sample(Sample& sample) {
    recount();
    sample.watchCount = m_sessions.watchCount();
    sample.sessionCount = m_sessions.openSessions().size();

    for (auto& [key, usage] : m_usages)
        for (const Resource resource : {Resource::Sessions, Resource::Watches, Resource::Znodes})
            follow(usage, resource, sample.at);
    m_sampledZnodeBalance = m_znodeBalance;

    // A process that opens a session for each write has none in between, but can still be adding znodes.
    std::erase_if(m_usages, [](const auto& each) {
        const Usage& usage = each.second;
        return usage.counts.at(Resource::Sessions) == 0 && usage.rises.at(Resource::Znodes).risingSamples == 0;
    });
}

void UsageMonitor::follow(Usage& usage, Resource resource, VirtualTime now) {
    const std::int64_t count = usage.counts[resource];
    Rise& rise = usage.rises[resource];
    const bool hasRisen = count > rise.peak;
    if (hasRisen) {
        if (++rise.risingSamples == 1) rise.firstRiseAt = now - Sample::Interval;
        rise.peak = count;
        rise.lastRiseAt = now;
    }

    // A producer's znodes do not pile up as long as a consumer deletes them.
    std::int64_t added = count - rise.baseline;
    if (resource == Resource::Znodes) added = std::min(added, m_znodeBalance - rise.clusterBaseline);

    const bool hasFallenBack = 2 * added < rise.peak - rise.baseline;
    if (hasFallenBack || rise.risingSamples == 0 || now - rise.lastRiseAt > MaxGrowthPause) {
        rise = {};
        rise.baseline = rise.peak = count;
        rise.clusterBaseline = m_znodeBalance;
        return;
    }
    if (!hasRisen || !isGrowth(resource, added, rise.risingSamples)) return;

    if (!rise.symptom) rise.symptom = Symptom{.start = std::max(rise.firstRiseAt, VirtualTime{})};
    const std::int64_t total = resource == Resource::Znodes ? added : count;
    rise.symptom->end = now;
    rise.symptom->detail =
        Growth{usage.client.process(), resource, static_cast<std::uint64_t>(added), static_cast<std::uint64_t>(total)};
    m_sink.report(*rise.symptom);
}

}  // namespace qs::analysis
