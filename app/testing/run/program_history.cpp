#include "app/testing/run/program_history.h"

#include <algorithm>
#include <deque>

#include "engine/analysis/program_sessions.h"
#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/base/phrases.h"
#include "engine/invariants/committed_order.h"
#include "engine/trace/command/command.h"
#include "engine/trace/command/keywords.h"
#include "engine/trace/command/tokens.h"
#include "engine/trace/record/multi_operations.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/tree/path_pattern.h"

namespace qs::app {

namespace {

class HistoryReader {
public:
    void read(const trace::Batch& batch);
    ProgramHistory finish() &&;

private:
    using Kind = ProgramEvent::Kind;
    struct Session {
        std::string client;
        VirtualTime timeout;
        NodeId server;
        ConnectionId connection;
        std::optional<VirtualTime> cutOffAt;  ///< Since when a fault has kept the client away.
        bool isLost = false;                  ///< A command has expired it, or the client has replaced it.
        bool wasCutOff = false;
        FinalData ephemerals;  ///< As they were just before the session ended.
        /// The following members hold indices of events.
        std::deque<std::pair<std::int32_t, std::size_t>> unanswered;  ///< With their xids.
        std::map<std::int32_t, std::size_t> writes;                   ///< The uncommitted writes, by xid.
        std::multimap<std::string, std::size_t> watches;              ///< By path.
    };

    void observe(const trace::Record& record);
    void on(const trace::Record& record, const trace::SessionOpened& opened, Session& session);
    void on(const trace::Record& record, const trace::ClientDisconnected& gone, Session& session);
    void on(const trace::Record& record, const trace::ClientCall& call, Session& session);
    void on(const trace::Record& record, const trace::ClientReturn& response, Session& session);
    void on(const trace::Record& record, const trace::WatchSet& watch, Session& session);
    void on(const trace::Record& record, const trace::WatchFired& event, Session& session);
    void onCommand(const trace::Record& record, const trace::CommandIssued& issued);
    void onCommitted(const tree::TxnPtr& txn);
    void keepEphemerals(SessionId id, Session& session);
    std::size_t add(ProgramEvent event);

    ProgramHistory m_out;
    trace::Tables m_tables;
    invariants::CommittedOrder m_order;
    tree::Tree m_tree;
    FinalData m_timedOut;  ///< The TTL znodes and containers that a server has deleted. That depends on timing.
    analysis::ProgramSessions m_names;
    std::map<SessionId, Session> m_sessions;
    std::vector<SessionId> m_endOrder;  ///< The sessions that have ephemeral znodes, in the order in which they ended.
    bool m_isFaultPending = false;      ///< The fault has not broken its client's connection yet.
    std::optional<command::Inject> m_armed;  ///< Its occurrence counts down.
};

std::string dataOf(const tree::Znode& znode) {
    return znode.data ? std::string(*znode.data) : std::string();
}

bool isPartOfFinalData(std::string_view path, const tree::Znode& znode) {
    return path != "/" && !isSystemPath(path) && znode.kind != tree::ZnodeKind::Ephemeral &&
           (znode.kind != tree::ZnodeKind::Container || !dataOf(znode).empty());
}

void HistoryReader::read(const trace::Batch& batch) {
    m_tables.append(batch.texts, batch.txns);
    for (const trace::Record& record : batch.records)
        observe(record);
    m_out.endTime = std::max(m_out.endTime, batch.endTime);
}

void HistoryReader::observe(const trace::Record& record) {
    m_names.observe(record, m_tables);
    for (const trace::TxnRef ref : m_order.advance(record, m_tables)) {
        if (m_tables.treeAfter(ref)) {
            m_tree = *m_tables.treeAfter(ref);
        } else if (m_tables.txn(ref)) {
            onCommitted(m_tables.txn(ref));
        }
    }
    if (const auto* issued = trace::as<trace::CommandIssued>(record)) onCommand(record, *issued);
    const auto* gone = trace::as<trace::ClientDisconnected>(record);
    if (gone && m_out.fault && m_tables.translatableText(gone->reason).phrase == Phrase::SessionExpired &&
        std::ranges::none_of(m_sessions, [](const auto& each) { return each.second.isLost; }))
        m_out.hasReturnedTooLate = true;
    if (trace::as<trace::NodeKilled>(record)) {
        for (auto& [id, session] : m_sessions)
            if (session.server == record.node)
                on(record, trace::ClientDisconnected{session.connection, id, {}}, session);
    }
    const auto dispatch = [&](const auto& event) {
        if constexpr (requires(Session & session) { this->on(record, event, session); })
            if (!m_names.nameOf(event.session).empty()) this->on(record, event, m_sessions[event.session]);
    };
    std::visit(dispatch, record.event);
}

std::size_t HistoryReader::add(ProgramEvent event) {
    m_out.events.push_back(std::move(event));
    return m_out.events.size() - 1;
}

void HistoryReader::on(const trace::Record& record, const trace::SessionOpened& opened, Session& session) {
    for (auto& [id, other] : m_sessions)
        if (!opened.resumed && other.cutOffAt && record.at > *other.cutOffAt + other.timeout) other.isLost = true;
    // A busy server may report the end of the old connection only after the client has reconnected elsewhere.
    if (opened.resumed && session.server) session.wasCutOff = true;
    session.client = m_names.nameOf(opened.session);
    session.timeout = VirtualTime::ofMs(opened.timeoutMs);
    session.server = record.node;
    session.connection = opened.connection;
    session.cutOffAt.reset();
    session.isLost = false;
    session.unanswered.clear();
    add({opened.resumed ? Kind::Reconnected : Kind::NewSession, record.at, session.client});
}

void HistoryReader::on(const trace::Record& record, const trace::ClientDisconnected& gone, Session& session) {
    if (gone.connection != session.connection || !std::exchange(session.server, {})) return;
    if (m_tables.translatableText(gone.reason).phrase != Phrase::ClientClosed) session.cutOffAt = record.at;
    session.wasCutOff = session.wasCutOff || session.cutOffAt;
    if (!m_isFaultPending || m_out.events[*m_out.fault].client != session.client) return;
    m_isFaultPending = false;
    m_out.events[*m_out.fault].time = record.at;
}

void HistoryReader::on(const trace::Record& record, const trace::ClientCall& call, Session& session) {
    const RequestPattern request = trace::describeRequest(call.opcode, m_tables.text(call.path));
    const std::size_t index = add({Kind::Request, record.at, session.client, request});
    session.unanswered.emplace_back(call.xid, index);
    if (codec::isWriteOpcode(call.opcode)) session.writes[call.xid] = index;
    if (request.operation == "closeSession") session.server = {};  // The end of this connection is no fault.
    if (m_armed && command::targetsClient(*m_armed, session.client) && m_armed->request.matches(request) &&
        --m_armed->occurrence == 0)
        m_out.faultedRequest = index;
}

void HistoryReader::on(const trace::Record&, const trace::ClientReturn& response, Session& session) {
    const auto call =
        std::ranges::find_if(session.unanswered, [&](const auto& each) { return each.first == response.xid; });
    if (call == session.unanswered.end()) return;
    m_out.events[call->second].response = response.error;
    session.unanswered.erase(call);
}

/// A server handles a connection's requests in order.
void HistoryReader::on(const trace::Record&, const trace::WatchSet& watch, Session& session) {
    if (session.unanswered.empty()) return;
    const std::size_t index = session.unanswered.front().second;
    const std::string& path = m_tables.text(watch.path);
    if (m_out.events[index].request.path != path) return;
    m_out.events[index].watch = ProgramEvent::Watch::Waiting;
    session.watches.emplace(path, index);
}

void HistoryReader::on(const trace::Record& record, const trace::WatchFired& event, Session& session) {
    const std::string& path = m_tables.text(event.path);
    add({Kind::WatchEvent, record.at, session.client, {{}, path}});
    if (!session.server) return;  // The client is closing its session, and is no longer waiting.
    // Only a recursive watch fires for a path that has no watch of its own.
    std::string watched = path;
    while (!session.watches.contains(watched) && watched.size() > 1)
        watched = std::string(tree::parentPath(watched));
    for (auto [each, end] = session.watches.equal_range(watched); each != end;) {
        ProgramEvent& request = m_out.events[each->second];
        const bool hasFired = watched == path || request.request.operation == "addWatch";
        if (hasFired) request.watch = ProgramEvent::Watch::Fired;
        each = hasFired ? session.watches.erase(each) : std::next(each);
    }
}

void HistoryReader::onCommand(const trace::Record& record, const trace::CommandIssued& issued) {
    const auto parsed = command::parse(m_tables.text(issued.text));
    if (!parsed) return;
    if (const auto* expire = std::get_if<command::ExpireSession>(&*parsed)) {
        for (auto& [id, session] : m_sessions)
            if (session.client == expire->client && (session.server || session.cutOffAt)) session.isLost = true;
    }
    const auto* inject = std::get_if<command::Inject>(&*parsed);
    if (!inject || m_out.fault) return;
    if (issued.source == trace::CommandSource::ExternalClient) {
        m_out.fault = add({Kind::Fault, record.at,
                           m_out.faultedRequest ? m_out.events[*m_out.faultedRequest].client : inject->client});
        m_isFaultPending = true;
    } else {
        m_armed = *inject;
    }
}

void HistoryReader::onCommitted(const tree::TxnPtr& txn) {
    const auto* deletion = std::get_if<tree::DeleteTxn>(&txn->body);
    const tree::Znode* old = deletion && deletion->isAutomaticCleanup ? m_tree.find(deletion->path) : nullptr;
    if (old && isPartOfFinalData(deletion->path, *old)) m_timedOut[deletion->path] = {dataOf(*old)};
    const auto session = m_sessions.find(txn->session);
    const bool isClose = isOneOf<tree::CloseSessionTxn>(txn->body);
    if (session != m_sessions.end() && isClose) keepEphemerals(session->first, session->second);
    const bool hasChanged = !m_tree.apply(*txn).changes.empty();
    if (session == m_sessions.end() || isClose) return;
    if (const auto request = session->second.writes.extract(txn->cxid); request && hasChanged)
        m_out.events[request.mapped()].write = txn;
}

void HistoryReader::keepEphemerals(SessionId id, Session& session) {
    if (!m_tree.ephemeralsOf(id, 1).empty()) m_endOrder.push_back(id);
    for (const std::string& path : m_tree.ephemeralsOf(id))
        session.ephemerals[path] = {dataOf(*m_tree.find(path)), session.client};
}

ProgramHistory HistoryReader::finish() && {
    constexpr VirtualTime MaxTimeToExit = VirtualTime::ofMs(2000);
    m_tree.forEach([this](std::string_view path, const tree::Znode& znode) {
        if (isPartOfFinalData(path, znode)) m_out.data[std::string(path)] = {dataOf(znode)};
    });
    for (auto& [id, session] : m_sessions)
        keepEphemerals(id, session);
    const auto isWork = [](const ProgramEvent& each) {
        return each.kind == Kind::NewSession || (each.response && each.request.operation != "closeSession");
    };
    const bool wasDone = m_out.fault && m_out.endTime < m_out.events[*m_out.fault].time + MaxTimeToExit &&
                         std::ranges::none_of(std::span(m_out.events).subspan(*m_out.fault), isWork);
    std::set<std::string> laterOwners;
    // If several sessions have had the same path, the latest one counts. Session IDs do not give that order.
    for (auto id = m_endOrder.rbegin(); id != m_endOrder.rend(); ++id) {
        Session& session = m_sessions.at(*id);
        if (session.isLost && !wasDone) continue;
        const bool hasSuccessor = !laterOwners.insert(session.client).second;
        for (auto& [path, znode] : session.ephemerals)
            znode.isOptional = session.isLost || (m_out.fault && session.wasCutOff && hasSuccessor);
        m_out.data.merge(session.ephemerals);
    }
    m_out.data.merge(m_timedOut);
    return std::move(m_out);
}

bool matchesData(std::string_view data, std::string_view pattern) {
    const auto isSeparator = [](char c) { return std::string_view("\"',; \t\n").find(c) != std::string_view::npos; };
    return matchesGlob(data, pattern) &&
           std::ranges::count_if(data, isSeparator) == std::ranges::count_if(pattern, isSeparator);
}

}  // namespace

std::vector<FinalData::const_iterator> findZnodes(const FinalData& znodes, const std::string& path,
                                                  const std::optional<std::string>& data) {
    const std::string prefix(literalPrefixOf(path));
    std::vector<FinalData::const_iterator> out;
    for (auto each = znodes.lower_bound(prefix); each != znodes.end() && each->first.starts_with(prefix); ++each) {
        if (matchesPathGlob(each->first, path) && (!data || matchesData(each->second.data, *data))) out.push_back(each);
        if (prefix == path) break;
    }
    return out;
}

std::size_t countZnodes(const FinalData& znodes, const ZnodeCount& expected) {
    const auto found = findZnodes(znodes, expected.path, expected.data);
    const auto certain = std::ranges::count_if(found, [](const auto& each) { return !each->second.isOptional; });
    return std::clamp(expected.count, static_cast<std::size_t>(certain), found.size());
}

Result<void> checkZnodeCount(const FinalData& znodes, const ZnodeCount& expected) {
    constexpr std::size_t MaxShownBytes = 200;
    const auto shown = [](const std::string& data) { return command::quote(data.substr(0, MaxShownBytes)); };
    const std::size_t count = countZnodes(znodes, expected);
    if (count == expected.count) return {};
    if (const auto all = findZnodes(znodes, expected.path); all.size() == 1 && count == 0)
        return Error{{},
                     fmt::format("{} has the data {} instead of {}", all[0]->first, shown(all[0]->second.data),
                                 shown(*expected.data))};
    return Error{{},
                 fmt::format("the number of znodes that match {}{} is {} instead of {}", expected.path,
                             expected.data ? " with the data " + shown(*expected.data) : "", count, expected.count)};
}

bool isSystemPath(std::string_view path) {
    return path == "/zookeeper" || tree::matchesPattern(path, "/zookeeper/*");
}

Result<ProgramHistory> readProgramHistory(trace::Recording& recording) {
    constexpr std::size_t RecordsPerRead = 10'000;
    constexpr std::size_t MaxBytes = std::size_t{1} << 30U;
    trace::TraceWindow window(recording, recording.firstSegment());
    HistoryReader reader;
    do {
        const trace::WindowPart part = window.read(RecordsPerRead);
        if (window.error()) return *window.error();
        if ((part.checkpoint && part.checkpoint->lastSeq != 0) || window.estimatedBytes() > MaxBytes)
            return Error{{}, "the history of the cluster is too long to be examined"};
        reader.read(part.batch);
    } while (!window.isAtEnd());
    ProgramHistory out = std::move(reader).finish();
    out.startUnixMs = recording.header().startUnixMs;
    return out;
}

}  // namespace qs::app
