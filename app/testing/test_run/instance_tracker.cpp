#include "app/testing/test_run/instance_tracker.h"

#include <algorithm>
#include <utility>

#include "app/testing/test_run/program_history.h"
#include "engine/base/containers.h"
#include "engine/trace/recording/segment.h"

namespace qs::testing {

using trace::ClientProcessState;

namespace {

constexpr std::size_t MaxKeptElements = 500;

template <class T>
void appendBounded(std::deque<T>& latest, const T& element) {
    latest.push_back(element);
    if (latest.size() > MaxKeptElements) latest.pop_front();
}

/// The times that have been forgotten may have been in the period too.
bool mayHaveTimeIn(const std::deque<VirtualTime>& latest, const Period& period) {
    if (latest.size() == MaxKeptElements && latest.front() > period.from) return true;
    return std::ranges::any_of(latest, [&period](VirtualTime each) { return period.overlaps({each, each}); });
}

bool hasOpenEnd(const std::deque<Period>& periods) {
    return !periods.empty() && periods.back().to.isNever();
}

}  // namespace

template <class AnyTables>
std::optional<command::Command> InstanceTracker::observe(const trace::Record& record, const AnyTables& tables) {
    for (const analysis::SessionChange& change : m_sessions.observe(record, tables))
        onSessionChanged(record.at, change);

    if (const command::Command* command = trace::commandOf(record, tables))
        return onCommand(record.at, std::get<trace::CommandIssued>(record.event).source, *command);

    if (const auto* link = trace::asFault(record, FaultKind::ClientLink)) {
        onClientFault(record.at, tables.text(link->text), link->clientFault());
    } else if (const auto* applied = trace::as<trace::Applied>(record)) {
        if (const tree::TxnPtr& txn = tables.txn(applied->txn)) onApplied(record.at, *txn);
    }
    return std::nullopt;
}

template std::optional<command::Command> InstanceTracker::observe(const trace::Record&, const trace::Tables&);
template std::optional<command::Command> InstanceTracker::observe(const trace::Record&, const trace::SegmentTables&);

std::optional<command::Command> InstanceTracker::onCommand(VirtualTime time, trace::CommandSource source,
                                                           const command::Command& command) {
    if (const auto* named = std::get_if<command::NameClient>(&command); named && command::isProgramName(named->name))
        return command;
    const auto* inject = std::get_if<command::Inject>(&command);
    if (inject && source == trace::CommandSource::ExternalClient && disablesInstance(inject->fault)) {
        m_injectedFault = inject->fault;
        m_victim.reset();
    }

    const auto* expiry = std::get_if<command::ExpireSession>(&command);
    const analysis::ProgramSession* session = expiry ? m_sessions.find(expiry->session) : nullptr;
    const std::string client = session ? session->client : command::faultedClientOf(command);
    if (!command::isProgramName(client)) return std::nullopt;
    if (expiry) excuse(m_instances[command::instanceOf(client)], time);

    const auto* action = std::get_if<command::ClientAction>(&command);
    if (!action) return std::nullopt;
    onAction(time, *action);
    return command;
}

void InstanceTracker::onAction(VirtualTime time, const command::ClientAction& action) {
    using Action = command::ClientAction::Kind;
    const std::size_t number = command::instanceOf(action.client);
    Instance& instance = m_instances[number];
    if (hasOpenEnd(instance.excuses)) instance.excuses.back().to = time;

    instance.state = ClientProcessState::Running;
    if (action.kind == Action::Kill) instance.state = ClientProcessState::Dead;
    if (action.kind == Action::Freeze) instance.state = ClientProcessState::Frozen;

    // A program can take long to start, so the time to step down after a restart begins with its first session.
    if (action.kind == Action::Thaw) {
        excuse(instance, time);
    } else {
        appendBounded(instance.excuses, {time, VirtualTime::never()});
    }

    m_frozenClients.erase(action.client);
    if (action.kind == Action::Freeze) m_frozenClients.insert(action.client);
    if (action.kind == Action::Kill) setLeading(number, false, time);
    updateFaultRow(number, time);
}

void InstanceTracker::excuse(Instance& instance, VirtualTime from) const {
    if (hasOpenEnd(instance.excuses)) return;
    appendBounded(instance.excuses, {from, from + m_stepDownTime.value_or(instance.sessionTimeout)});
}

void InstanceTracker::onClientFault(VirtualTime time, const std::string& client, const ClientFault& fault) {
    if (!command::isProgramName(client)) return;

    const std::size_t number = command::instanceOf(client);
    std::set<std::string>& isolated = m_instances[number].isolatedClients;
    if (m_servers.without(fault.unreachableNodes).empty()) {
        isolated.insert(client);
    } else {
        isolated.erase(client);
    }
    updateFaultRow(number, time);
}

void InstanceTracker::updateFaultRow(std::size_t number, VirtualTime time) {
    Instance& instance = m_instances[number];
    std::optional<Kind> kind;
    if (!instance.isolatedClients.empty()) kind = Kind::Isolated;
    if (instance.state == ClientProcessState::Frozen) kind = Kind::Paused;
    if (instance.state == ClientProcessState::Dead) kind = Kind::Killed;
    setSpan(instance, LaneSpan::Row::Fault, kind, time);

    if (kind) m_hasDisabledAny = true;
    if (kind && m_injectedFault && !m_victim) m_victim = number;
    if (m_victim != number) return;

    const bool isKilled = instance.state == ClientProcessState::Dead;
    const bool isUnreachable = instance.state == ClientProcessState::Frozen || !instance.isolatedClients.empty();
    const bool lasts = killsInstance(*m_injectedFault) ? isKilled : isUnreachable;
    if (lasts) return;

    m_injectedFault.reset();
    m_victim.reset();
}

void InstanceTracker::onSessionChanged(VirtualTime time, const analysis::SessionChange& change) {
    const std::size_t number = command::instanceOf(change.session.client);
    Instance& instance = m_instances[number];
    instance.sessionTimeout = std::max(instance.sessionTimeout, change.session.timeout);

    const bool isRestarting = instance.state == ClientProcessState::Running && hasOpenEnd(instance.excuses);
    if (isRestarting && change.kind == analysis::SessionChange::Kind::Opened) {
        instance.excuses.back().to = time;
        excuse(instance, time);
    }

    std::optional<Kind> kind;
    for (const auto& [id, session] : m_sessions.openSessions()) {
        if (command::instanceOf(session.client) != number) continue;
        kind = session.isConnected() ? Kind::Connected : Kind::Disconnected;
        if (session.isConnected()) break;
    }
    setSpan(instance, LaneSpan::Row::Session, kind, time);

    const bool hasExpired = change.kind == analysis::SessionChange::Kind::Ended && !change.session.isClosing;
    if (hasExpired) appendBounded(instance.endedSpans, {Kind::Expired, time, time});
}

void InstanceTracker::onApplied(VirtualTime time, const tree::Txn& txn) {
    const analysis::ProgramSession* session = m_sessions.find(txn.session);
    if (!session) return;

    appendBounded(m_writes, time);
    if (ephemeralsCreatedBy(txn).empty()) return;

    m_usesEphemerals = true;
    appendBounded(m_instances[command::instanceOf(session->client)].ephemeralCreates, time);
}

void InstanceTracker::setLeading(std::size_t instance, bool isLeading, VirtualTime time) {
    const std::optional<Kind> kind = isLeading ? std::optional(Kind::Leading) : std::nullopt;
    setSpan(m_instances[instance], LaneSpan::Row::Leadership, kind, time);
}

void InstanceTracker::setSpan(Instance& instance, LaneSpan::Row row, std::optional<Kind> kind, VirtualTime time) {
    if (const auto open = instance.openSpans.find(row); open != instance.openSpans.end()) {
        const LaneSpan span = open->second;
        if (span.kind == kind) return;

        // A pause begins with an isolation that is too short to be shown.
        const bool isPreparation = span.kind == Kind::Isolated && kind == Kind::Paused;
        if (!isPreparation) appendBounded(instance.endedSpans, {span.kind, span.from, std::max(span.from, time)});
        instance.openSpans.erase(open);
    }
    if (kind) instance.openSpans[row] = {*kind, time, time};
}

// --- Results

const InstanceTracker::Instance& InstanceTracker::find(std::size_t instance) const {
    static const Instance unknown{};
    auto* found = findValue(m_instances, instance);
    return found ? *found : unknown;
}

bool InstanceTracker::isKilledOrFrozen(std::size_t instance) const {
    return find(instance).state != ClientProcessState::Running;
}

bool InstanceTracker::isIsolated(std::size_t instance) const {
    return !find(instance).isolatedClients.empty();
}

std::string InstanceTracker::clientOf(std::size_t instance) const {
    const std::set<std::string>& isolated = find(instance).isolatedClients;
    if (!isolated.empty()) return *isolated.begin();

    std::set<std::pair<bool, std::string>> names;  // The connected ones come first.
    for (const auto& [id, session] : m_sessions.openSessions()) {
        if (!session.isSuperseded && command::instanceOf(session.client) == instance)
            names.emplace(!session.isConnected(), session.client);
    }
    return names.empty() ? command::programName(1, instance) : names.begin()->second;
}

VirtualTime InstanceTracker::queueTime(std::size_t instance) const {
    const std::deque<VirtualTime>& creates = find(instance).ephemeralCreates;
    return creates.empty() ? VirtualTime::never() : creates.back();
}

bool InstanceTracker::isExcused(std::size_t instance, const Period& period) const {
    return std::ranges::any_of(find(instance).excuses, [&period](const Period& each) { return each.overlaps(period); });
}

std::optional<VirtualTime> InstanceTracker::stepDownStart(std::size_t instance, VirtualTime now) const {
    const std::deque<Period>& excuses = find(instance).excuses;
    if (excuses.empty() || hasOpenEnd(excuses) || excuses.back().to < now) return std::nullopt;
    return excuses.back().from;
}

bool InstanceTracker::mayHaveRegained(std::size_t instance, const Period& period) const {
    return mayHaveTimeIn(m_usesEphemerals ? find(instance).ephemeralCreates : m_writes, period);
}

std::vector<Lane> InstanceTracker::lanes(VirtualTime now) const {
    std::vector<Lane> out;
    for (const auto& [number, instance] : m_instances) {
        Lane& lane = out.emplace_back(Lane{number, {instance.endedSpans.begin(), instance.endedSpans.end()}});
        for (const auto& [row, span] : instance.openSpans)
            lane.spans.push_back({span.kind, span.from, std::max(span.from, now)});
    }
    return out;
}

}  // namespace qs::testing
