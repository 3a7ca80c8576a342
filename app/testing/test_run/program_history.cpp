#include "app/testing/test_run/program_history.h"

#include <algorithm>
#include <deque>

#include "app/common/process/program_process.h"
#include "app/testing/test_run/value_pattern.h"
#include "engine/analysis/program_sessions.h"
#include "engine/base/containers.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/invariants/committed_order.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/tokens.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/acl.h"
#include "engine/zookeeper/tree/acl_text.h"
#include "engine/zookeeper/tree/path_pattern.h"

namespace qs::testing {

namespace {

using analysis::ProgramSession;
using analysis::SessionChange;
using tree::Znode;

class HistoryReader {
public:
    void read(const trace::Batch& batch);
    ProgramHistory finish() &&;

private:
    using Kind = ProgramEvent::Kind;
    /// What one session of the program has done, and what faults have done to it.
    struct SessionLog {
        std::string client;
        VirtualTime timeout;
        std::optional<VirtualTime> cutOffAt;  ///< Since when a fault has kept the client away.
        bool wasCutOff = false;
        bool hasWrittenAfterFault = false;
        bool isLost = false;   ///< A command has expired it, or the client has replaced it.
        FinalData ephemerals;  ///< As they were just before the session ended.
        // The following members hold indices of events.
        std::size_t end = SIZE_MAX;                                   ///< The first event after the end of the session.
        std::deque<std::pair<std::int32_t, std::size_t>> unanswered;  ///< With their xids.
        std::map<std::int32_t, std::size_t> writes;                   ///< The uncommitted writes, by xid.
        std::multimap<std::string, std::pair<tree::WatchKind, std::size_t>> watches;  ///< By path, with their kinds.
    };

    void observe(const trace::Record& record);
    /// Returns null for a session of another program.
    SessionLog* findLog(SessionId id);
    /// Returns true if the client is connected, and is not closing the session.
    bool isInUse(SessionId id) const;
    std::size_t add(ProgramEvent event);

    void onConnected(VirtualTime time, const SessionChange& change);
    void onDisconnected(VirtualTime time, const SessionChange& change);
    void onExpiredSessionRefused();
    void onRequest(VirtualTime time, const trace::ClientCall& call, SessionLog& log);
    void onResponse(const trace::ClientReturn& response, SessionLog& log);
    void onWatchSet(const std::string& path, tree::WatchKind kind, SessionLog& log);
    void onWatchFired(VirtualTime time, const trace::WatchFired& event, SessionLog& log);
    bool endsSessionOf(const command::Command& command, const std::string& client) const;
    void onCommand(VirtualTime time, const trace::CommandIssued& issued);
    void onCommitted(const tree::TxnPtr& txn);

    /// Returns the tree as the program has left it.
    const tree::Tree& programTree() const { return m_treeBeforeProbes ? *m_treeBeforeProbes : m_out.lastTree; }
    /// Returns true if the transaction has changed the tree.
    bool apply(const tree::Txn& txn);
    void observeRace(SessionId writer, const tree::TreeChange& change);
    FinalZnode finalZnodeOf(const std::string& path, const Znode& znode) const;
    void keepEphemerals(SessionId id, SessionLog& log);
    bool hasStartedOver(const SessionLog& log) const;
    bool wasDoneAtFault() const;
    void addEphemeralsToFinalData();

    ProgramHistory m_out;
    trace::Tables m_tables;
    invariants::CommittedOrder m_order;
    FinalData m_timedOut;  ///< The TTL znodes and containers that a server has deleted. That depends on timing.
    std::map<std::string, std::string> m_previousData;  ///< By path.
    /// Set once somebody else has written after the program's last request. A check may clean up, for example.
    std::optional<tree::Tree> m_treeBeforeProbes;
    analysis::ProgramSessions m_sessions;
    std::map<SessionId, SessionLog> m_logs;
    std::vector<SessionId> m_endOrder;  ///< The sessions that have ephemeral znodes, in the order in which they ended.
    bool m_isFaultPending = false;      ///< The fault has not broken its client's connection yet.
    std::optional<command::Inject> m_armed;  ///< Its occurrence counts down.
    std::string m_selectedClient;            ///< The sender of the request that m_armed has selected.
};

std::string aclOf(const Znode& znode) {
    return znode.acl ? tree::formatAcl(tree::maskDigests(*znode.acl)) : std::string();
}

bool isPartOfFinalData(std::string_view path, const Znode& znode) {
    if (path == "/" || isSystemPath(path) || znode.kind == tree::ZnodeKind::Ephemeral) return false;
    const bool isEmptyContainer = znode.kind == tree::ZnodeKind::Container && dataOf(znode).empty();
    return !isEmptyContainer;
}

/// Returns true if the read would have another result after the change.
bool outdates(const tree::TreeChange& change, const RequestPattern& read) {
    const bool changesExistence = change.kind != tree::ChangeKind::DataChanged;
    const bool readsChildren = read.operation == "getChildren" || read.operation == "getAllChildrenNumber";
    if (change.path == read.path) return changesExistence || !readsChildren;

    const bool mayReadChildren = readsChildren || read.operation == "multiRead";
    return mayReadChildren && changesExistence && change.path != "/" && tree::parentPath(change.path) == read.path;
}

bool isWork(const ProgramEvent& event) {
    return event.kind == ProgramEvent::Kind::NewSession ||
           (event.response && event.request.operation != "closeSession");
}

void HistoryReader::read(const trace::Batch& batch) {
    m_tables.append(batch);
    for (const trace::Record& record : batch.records)
        observe(record);
    m_out.endTime = std::max(m_out.endTime, batch.endTime);
}

void HistoryReader::observe(const trace::Record& record) {
    for (const trace::TxnRef ref : m_order.advance(record, m_tables)) {
        if (m_tables.treeAfter(ref)) {
            m_out.lastTree = *m_tables.treeAfter(ref);
        } else if (m_tables.txn(ref)) {
            onCommitted(m_tables.txn(ref));
        }
    }

    for (const SessionChange& change : m_sessions.observe(record, m_tables)) {
        if (change.kind == SessionChange::Kind::Disconnected) {
            onDisconnected(record.at, change);
        } else if (change.kind != SessionChange::Kind::Ended) {
            onConnected(record.at, change);
        }
    }

    if (const auto* issued = trace::as<trace::CommandIssued>(record)) {
        onCommand(record.at, *issued);
    } else if (const auto* gone = trace::as<trace::ClientDisconnected>(record)) {
        if (m_tables.translatableText(gone->reason).phrase == Phrase::SessionExpired) onExpiredSessionRefused();
    } else if (const auto* call = trace::as<trace::ClientCall>(record)) {
        if (SessionLog* log = findLog(call->session)) onRequest(record.at, *call, *log);
    } else if (const auto* response = trace::as<trace::ClientReturn>(record)) {
        if (SessionLog* log = findLog(response->session)) onResponse(*response, *log);
    } else if (const auto* watch = trace::as<trace::WatchSet>(record)) {
        if (SessionLog* log = findLog(watch->session)) onWatchSet(m_tables.text(watch->path), watch->kind, *log);
    } else if (const auto* event = trace::as<trace::WatchFired>(record)) {
        if (SessionLog* log = findLog(event->session)) onWatchFired(record.at, *event, *log);
    }
}

HistoryReader::SessionLog* HistoryReader::findLog(SessionId id) {
    return findValue(m_logs, id);
}

bool HistoryReader::isInUse(SessionId id) const {
    const ProgramSession* session = m_sessions.find(id);
    return session && session->state == analysis::ConnectionState::Open && !session->isClosing;
}

std::size_t HistoryReader::add(ProgramEvent event) {
    m_out.events.push_back(std::move(event));
    return m_out.events.size() - 1;
}

// --- Sessions

void HistoryReader::onConnected(VirtualTime time, const SessionChange& change) {
    const bool isNew = change.kind == SessionChange::Kind::Opened;
    if (isNew) {
        for (auto& [id, other] : m_logs)
            if (other.cutOffAt && time > *other.cutOffAt + other.timeout) other.isLost = true;
    }

    SessionLog& log = m_logs[change.id];
    log.client = change.session.client;
    log.timeout = change.session.timeout;
    m_out.sessionTimeout = std::max(m_out.sessionTimeout, log.timeout);

    log.cutOffAt.reset();
    log.isLost = false;
    log.unanswered.clear();
    log.hasWrittenAfterFault = false;  // The client has not seen the result of a write before its reconnection.
    if (change.kind == SessionChange::Kind::Moved) log.wasCutOff = true;
    add({isNew ? Kind::NewSession : Kind::Reconnected, time, log.client});
}

void HistoryReader::onDisconnected(VirtualTime time, const SessionChange& change) {
    if (change.session.isClosing) return;  // The end of this connection is no fault.

    SessionLog& log = m_logs[change.id];
    if (!change.session.isAbandoned()) {
        log.cutOffAt = time;
        log.wasCutOff = true;
    }

    // The program experiences the fault only now.
    if (m_isFaultPending && m_out.events[*m_out.fault].client == log.client) {
        m_isFaultPending = false;
        m_out.events[*m_out.fault].time = time;
    }
}

void HistoryReader::onExpiredSessionRefused() {
    const bool isExpected = std::ranges::any_of(m_logs, [](const auto& each) { return each.second.isLost; });
    if (m_out.fault && !isExpected) m_out.hasReturnedTooLate = true;
}

// --- Requests and watches

void HistoryReader::onRequest(VirtualTime time, const trace::ClientCall& call, SessionLog& log) {
    const RequestPattern request = trace::describeRequest(call.opcode, m_tables.text(call.path));
    const std::size_t index = add({Kind::Request, time, log.client, request});
    if (request.operation != "closeSession") m_treeBeforeProbes.reset();
    log.unanswered.emplace_back(call.xid, index);
    if (codec::isWriteOpcode(call.opcode)) log.writes[call.xid] = index;

    const bool isCounted = m_armed && command::targetsClient(*m_armed, log.client) && m_armed->request.matches(request);
    if (!isCounted) return;

    --m_armed->occurrence;
    if (m_armed->occurrence != 0) return;

    // A lasting fault begins while the server holds the request. A delayed one hits no request.
    m_selectedClient = log.client;
    if (m_out.fault) m_out.events[*m_out.fault].client = log.client;
    if (m_armed->delay == VirtualTime()) m_out.faultedRequest = index;
}

void HistoryReader::onResponse(const trace::ClientReturn& response, SessionLog& log) {
    const auto call =
        std::ranges::find_if(log.unanswered, [&](const auto& each) { return each.first == response.xid; });
    if (call == log.unanswered.end()) return;

    m_out.events[call->second].response = response.error;
    log.unanswered.erase(call);
}

/// A server handles a connection's requests in order, so the oldest unanswered one has set the watch.
void HistoryReader::onWatchSet(const std::string& path, tree::WatchKind kind, SessionLog& log) {
    if (log.unanswered.empty()) return;

    const std::size_t index = log.unanswered.front().second;
    if (m_out.events[index].request.path != path) return;
    m_out.events[index].watch = ProgramEvent::Watch::Waiting;
    log.watches.emplace(path, std::pair(kind, index));
}

void HistoryReader::onWatchFired(VirtualTime time, const trace::WatchFired& event, SessionLog& log) {
    const std::string& path = m_tables.text(event.path);
    add({Kind::WatchEvent, time, log.client, {.operation = {}, .path = path}});
    if (!isInUse(event.session)) return;  // The client is no longer waiting.

    // Only a recursive watch fires for a path that has no watch of its own.
    std::string watched = path;
    while (!log.watches.contains(watched) && watched.size() > 1)
        watched = std::string(tree::parentPath(watched));

    for (auto [each, end] = log.watches.equal_range(watched); each != end;) {
        const auto [kind, index] = each->second;
        ProgramEvent& request = m_out.events[index];
        const bool isConsumed = watched == path && tree::consumes(event.type, kind);
        if (isConsumed || request.request.operation == "addWatch") {
            request.watch = ProgramEvent::Watch::Fired;
            each = log.watches.erase(each);
        } else {
            ++each;
        }
    }
}

// --- Faults

bool HistoryReader::endsSessionOf(const command::Command& command, const std::string& client) const {
    const std::string target = command::faultedClientOf(command);
    if (isOneOf<command::ExpireSession>(command)) return target == client;

    const auto* action = std::get_if<command::ClientAction>(&command);
    if (action && action->kind == command::ClientAction::Kind::Kill)
        return command::isProgramName(target) && command::instanceOf(target) == command::instanceOf(client);

    const bool lastsUntilExpiry = m_out.fault && disablesInstance(m_out.faultKind);
    return lastsUntilExpiry && target == client && command::injects(command, FaultKind::ClientCut);
}

void HistoryReader::onCommand(VirtualTime time, const trace::CommandIssued& issued) {
    const command::Command* command = m_tables.command(issued);
    if (!command) return;

    for (auto& [id, log] : m_logs)
        if (endsSessionOf(*command, log.client) && (isInUse(id) || log.cutOffAt)) log.isLost = true;

    const auto* inject = std::get_if<command::Inject>(command);
    if (!inject || m_out.fault) return;

    // The command appears twice in the trace: when it arms the fault, and when the fault fires.
    const bool hasFired = issued.source == trace::CommandSource::ExternalClient;
    if (!hasFired) {
        m_armed = *inject;
        return;
    }

    m_out.fault = add({Kind::Fault, time, m_selectedClient.empty() ? inject->client : m_selectedClient});
    m_out.faultKind = inject->fault;
    m_isFaultPending = !disablesInstance(inject->fault) && !m_out.hasKeptConnections();
}

// --- Data

void HistoryReader::onCommitted(const tree::TxnPtr& txn) {
    const auto* deletion = std::get_if<tree::DeleteTxn>(&txn->body);
    if (deletion && deletion->isAutomaticCleanup) {
        const Znode* znode = m_out.lastTree.find(deletion->path);
        if (znode && isPartOfFinalData(deletion->path, *znode))
            m_timedOut[deletion->path] = {.data = dataOf(*znode), .acl = aclOf(*znode)};
    }

    SessionLog* log = findLog(txn->session);
    const bool endsSession = isOneOf<tree::CloseSessionTxn>(txn->body);
    if (log && endsSession) {
        log->end = m_out.events.size();
        keepEphemerals(txn->session, *log);
    }

    const bool isOwn = log || isOneOf<tree::CreateSessionTxn>(txn->body);
    if (!isOwn && !m_treeBeforeProbes) m_treeBeforeProbes = m_out.lastTree;
    if (log && log->writes.contains(txn->cxid) && !endsSession) m_treeBeforeProbes.reset();

    const bool hasChanged = apply(*txn);
    if (!log || endsSession) return;
    const auto request = log->writes.extract(txn->cxid);
    if (!request || !hasChanged) return;

    m_out.events[request.mapped()].write = txn;
    if (m_out.fault && request.mapped() > *m_out.fault) log->hasWrittenAfterFault = true;
}

bool HistoryReader::apply(const tree::Txn& txn) {
    m_out.identifiers.insert({txn.zxid.value, static_cast<std::uint64_t>(txn.session.value)});
    const tree::Tree before = m_out.lastTree;
    const std::vector<tree::TreeChange> changes = m_out.lastTree.apply(txn).changes;

    for (const tree::TreeChange& change : changes) {
        const Znode* old = before.find(change.path);
        const Znode* znode = m_out.lastTree.find(change.path);
        const bool isOverwritten = old && znode && dataOf(*old) != dataOf(*znode);
        if (isOverwritten && !m_treeBeforeProbes) m_previousData[change.path] = dataOf(*old);
        if (isOverwritten || change.kind != tree::ChangeKind::DataChanged) observeRace(txn.session, change);
        if (change.kind != tree::ChangeKind::Created) continue;
        m_previousData.erase(change.path);

        // The transaction does not say whether the server has chosen the name, but that is then the parent's cversion.
        const Znode* parent = before.find(tree::parentPath(change.path));
        const std::int64_t first = parent ? parent->cversion : 0;
        const auto number = sequenceSuffixOf(change.path);
        const bool isServerChosen = number && *number >= first && *number < first + std::ssize(changes);
        if (isServerChosen) m_out.sequenceNumbers.insert(*number);
    }
    return !changes.empty();
}

void HistoryReader::observeRace(SessionId writer, const tree::TreeChange& change) {
    if (m_out.faultKind != RequestFault::SlowResponse || !m_out.faultedRequest || m_out.racingWrite) return;

    const ProgramEvent& read = m_out.events[*m_out.faultedRequest];
    const SessionLog* log = findLog(writer);
    const std::string client = log ? log->client : std::string();
    if (!read.response || client == read.client || !outdates(change, read.request)) return;

    const auto isOfReader = [&read](const ProgramEvent& each) {
        return each.kind == Kind::Request && each.client == read.client;
    };
    const std::string operation(enumName(change.kind, {"create", "delete", "setData"}));
    m_out.racingWrite = {
        .client = client,
        .change = {operation, change.path},
        .isInTime = std::ranges::none_of(std::span(m_out.events).subspan(*m_out.faultedRequest + 1), isOfReader)};
}

FinalZnode HistoryReader::finalZnodeOf(const std::string& path, const Znode& znode) const {
    FinalZnode out{.data = dataOf(znode), .version = static_cast<std::uint32_t>(znode.version), .acl = aclOf(znode)};
    if (auto* previous = findValue(m_previousData, path)) out.previousData = *previous;
    return out;
}

void HistoryReader::keepEphemerals(SessionId id, SessionLog& log) {
    const auto paths = programTree().ephemeralsOf(id);
    if (!paths.empty()) m_endOrder.push_back(id);
    for (const std::string& path : paths) {
        log.ephemerals[path] = finalZnodeOf(path, *programTree().find(path));
        log.ephemerals[path].owner = log.client;
    }
}

/// Returns true if the program has given up this session after the fault, and has continued in a new one.
bool HistoryReader::hasStartedOver(const SessionLog& log) const {
    if (!m_out.fault || !log.wasCutOff) return false;
    if (!std::ranges::contains(m_out.eventsAfterFault(), Kind::NewSession, &ProgramEvent::kind)) return false;

    const bool wasNeverResumed = log.cutOffAt.has_value();
    const auto eventsAfterEnd = std::span(m_out.events).subspan(std::min(log.end, m_out.events.size()));
    return wasNeverResumed || (!log.hasWrittenAfterFault && std::ranges::any_of(eventsAfterEnd, isWork));
}

/// Returns true if the program had nothing left to do after the fault, so it had no reason to restore its znodes.
bool HistoryReader::wasDoneAtFault() const {
    constexpr VirtualTime MaxTimeToExit = VirtualTime::ofMs(2000);
    if (!m_out.fault || m_out.endTime >= m_out.events[*m_out.fault].time + MaxTimeToExit) return false;

    return std::ranges::none_of(std::span(m_out.events).subspan(*m_out.fault), isWork);
}

void HistoryReader::addEphemeralsToFinalData() {
    for (auto& [id, log] : m_logs)
        if (log.end == SIZE_MAX) keepEphemerals(id, log);

    // A disabled instance may finish before it learns that its session has expired.
    const bool mayLackZnodes = wasDoneAtFault() || disablesInstance(m_out.faultKind);
    // If several sessions have had the same path, the latest one counts. Session IDs do not give that order.
    for (auto id = m_endOrder.rbegin(); id != m_endOrder.rend(); ++id) {
        SessionLog& log = m_logs.at(*id);
        if (log.isLost && !mayLackZnodes) continue;

        const bool isOptional = log.isLost || hasStartedOver(log);
        for (auto& [path, znode] : log.ephemerals)
            znode.isOptional = isOptional;
        m_out.data.merge(log.ephemerals);
    }
}

ProgramHistory HistoryReader::finish() && {
    programTree().forEach([this](std::string_view path, const Znode& znode) {
        if (isPartOfFinalData(path, znode)) m_out.data.emplace(path, finalZnodeOf(std::string(path), znode));
    });
    addEphemeralsToFinalData();
    m_out.data.merge(m_timedOut);

    for (const auto& [id, session] : m_sessions.openSessions()) {
        if (session.isConnected()) ++m_out.connectedSessionCount;
        for (const std::string& path : m_out.lastTree.ephemeralsOf(id))
            m_out.ephemerals[path] = session.client;
        for (const auto& [path, kind] : session.watches)
            m_out.watchers[{path, tree::watcherTypeOf(kind)}].insert(session.client);
    }
    return std::move(m_out);
}

}  // namespace

std::vector<FinalData::const_iterator> findZnodes(const FinalData& znodes, const std::string& path,
                                                  const std::optional<std::string>& data) {
    auto out = ValuePattern(path, ValuePattern::Subject::Path).findIn(znodes);
    if (!data) return out;

    const ValuePattern pattern(*data, ValuePattern::Subject::Data);
    std::erase_if(out, [&pattern](const auto& each) { return !pattern.matches(each->second.data); });
    return out;
}

std::vector<FinalData::const_iterator> findZnodes(const FinalData& znodes, const ZnodeCount& expected) {
    auto out = findZnodes(znodes, expected.path, expected.data);
    std::erase_if(out, [&expected](const auto& each) {
        const FinalZnode& znode = each->second;
        return znode.version < expected.minVersion || (expected.acl && znode.acl != *expected.acl);
    });
    return out;
}

std::size_t countZnodes(const FinalData& znodes, const ZnodeCount& expected) {
    const auto found = findZnodes(znodes, expected);
    const auto certain = std::ranges::count_if(found, [](const auto& each) { return !each->second.isOptional; });
    return std::clamp(expected.count, static_cast<std::size_t>(certain), found.size());
}

Result<void> checkZnodeCount(const FinalData& znodes, const ZnodeCount& expected) {
    constexpr std::size_t MaxShownBytes = 200;
    const auto shown = [](const std::string& data) { return command::quote(data.substr(0, MaxShownBytes)); };
    const std::size_t count = countZnodes(znodes, expected);
    if (count == expected.count) return {};

    if (expected.minVersion > 0) {
        return Error{{},
                     fmt::format("the number of znodes that match {} and have reached version {} is {} instead of {}",
                                 expected.path, expected.minVersion, count, expected.count)};
    }

    if (expected.acl) {
        return Error{{},
                     fmt::format("the number of znodes that match {} and have the ACL {} is {} instead of {}",
                                 expected.path, *expected.acl, count, expected.count)};
    }

    const auto samePath = findZnodes(znodes, expected.path);
    if (samePath.size() == 1 && count == 0) {
        const auto& [path, znode] = *samePath.front();
        return Error{{},
                     fmt::format("{} has the data {} instead of {}", path, shown(znode.data), shown(*expected.data))};
    }

    const std::string withData = expected.data ? " with the data " + shown(*expected.data) : std::string();
    return Error{{},
                 fmt::format("the number of znodes that match {}{} is {} instead of {}", expected.path, withData, count,
                             expected.count)};
}

std::string dataOf(const Znode& znode) {
    return znode.data ? std::string(*znode.data) : std::string();
}

bool isSystemPath(std::string_view path) {
    return path == "/zookeeper" || tree::matchesPattern(path, "/zookeeper/*");
}

std::vector<std::string> ephemeralsCreatedBy(const tree::Txn& txn) {
    std::vector<std::string> out;
    const auto add = [&out](const auto& change) {
        const auto* create = std::get_if<tree::CreateTxn>(&change);
        if (create && create->kind == tree::ZnodeKind::Ephemeral) out.push_back(create->path);
    };

    add(txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body)) std::ranges::for_each(multi->parts, add);
    return out;
}

std::optional<PrintedLines> printedLinesOf(const QByteArray& output) {
    if (output.size() >= process::ProgramProcess::MaxCapturedBytes) return std::nullopt;

    PrintedLines out;
    for (const QByteArray& line : output.split('\n'))
        ++out[line.trimmed().toStdString()];
    out.erase("");
    return out;
}

std::size_t countLines(const PrintedLines& lines, const std::string& pattern) {
    std::size_t out = 0;
    for (const auto& line : ValuePattern(pattern, ValuePattern::Subject::Data).findIn(lines))
        out += line->second;
    return out;
}

std::optional<std::int64_t> sequenceSuffixOf(std::string_view name) {
    constexpr std::size_t Digits = 10;
    if (name.size() < Digits) return std::nullopt;

    const std::string suffix(name.substr(name.size() - Digits));
    if (suffix.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
    return std::stoll(suffix);
}

std::vector<std::string> ProgramHistory::ephemeralsMatching(const std::string& pattern) const {
    std::vector<std::string> out;
    for (const auto& [path, client] : ephemerals)
        if (matchesPathGlob(path, pattern)) out.push_back(path);
    return out;
}

const ProgramEvent* ProgramHistory::committedFaultedRequest() const {
    if (!faultedRequest || !events[*faultedRequest].write) return nullptr;
    return &events[*faultedRequest];
}

std::size_t ProgramHistory::faultedInstance() const {
    return command::instanceOf(events[*fault].client);
}

bool ProgramHistory::hasDroppedFaultedRequest() const {
    if (!fault || !faultedRequest || events[*faultedRequest].response) return false;
    return !std::ranges::contains(eventsAfterFault(), events[*faultedRequest].request, &ProgramEvent::request);
}

Result<ProgramHistory> readProgramHistory(trace::Recording& recording) {
    constexpr std::size_t RecordsPerRead = 10'000;
    constexpr std::size_t MaxBytes = 1UZ << 30U;
    trace::TraceWindow window(recording, recording.firstSegment());
    HistoryReader reader;
    do {
        const trace::WindowPart part = window.read(RecordsPerRead);
        if (window.error()) return *window.error();
        const bool lacksStart = part.checkpoint && part.checkpoint->lastSeq != 0;
        if (lacksStart || window.estimatedBytes() > MaxBytes)
            return Error{{}, "the history of the cluster is too long to be examined"};

        reader.read(part.batch);
    } while (!window.isAtEnd());

    ProgramHistory out = std::move(reader).finish();
    out.startUnixMs = recording.header().startUnixMs;
    return out;
}

}  // namespace qs::testing
