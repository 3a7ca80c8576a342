#include "app/gui/views/sessions/session_model.h"

#include <algorithm>
#include <set>

#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/history_text.h"
#include "engine/analysis/program_name.h"
#include "engine/base/containers.h"

namespace qs::views {

namespace {

/// Orders the sessions of one program, oldest first. Session IDs alone cannot, because they start with the server's ID.
struct SessionAge {
    VirtualTime expiredAt;  ///< Never, if the session is listed.
    bool isNewest;
    SessionId id;

    auto operator<=>(const SessionAge&) const = default;
};

}  // namespace

SessionModel::SessionModel(const model::TraceIndex& index, const model::ClientInfo& clientState, QObject* parent)
    : RowModel(SessionRow::titles(), parent), m_index(index), m_clientState(clientState), m_owners(index) {}

RunSession SessionModel::makeSession(SessionId id, std::int32_t timeoutMs, const tree::Tree& tree,
                                     const Connections& connections) const {
    RunSession out;
    out.id = id;
    out.name = model::clientListName(id, m_clientState.requests);
    out.timeoutMs = timeoutMs;
    out.lifetime = model::sessionLifetime(id, timeoutMs, m_index, m_clientState);
    out.state = model::lifetimeText(out.lifetime);
    out.server = tr("none", "a session without a connection");

    const std::string client =
        m_clientState.requests.nameAt(m_clientState.requests.clientNameOf(id), m_index.shownState().seq());
    const bool isRenewed = out.lifetime.state == model::SessionLifetime::State::Renewed;
    for (auto [each, end] = connections.equal_range(id); each != end; ++each) {
        const model::ClientConnectionState& connection = m_index.clients().at(each->second);
        out.server = tr("server %1").arg(connection.node.value);
        const model::ClientLinkState link = model::linkStateOf(m_index.shownState(), client, connection.node);
        if (isRenewed && link == model::ClientLinkState::Delayed) out.state = tr("delayed", "a client");
        if (connection.isExternal && !out.externalConnection) out.externalConnection = each->second;
    }
    out.ephemerals = toStringList(tree.ephemeralsOf(id));

    const VirtualTime now = m_index.now();
    const analysis::ConnectionSpan* span = m_clientState.sessions.connectionOf(id, now);
    if (!span || !span->isOpenAt(now)) return out;

    for (const analysis::WatchSpan& watch : span->watches) {
        if (watch.isSetAt(now)) out.watches << m_index.textOf(watch.path);
    }
    return out;
}

/// Adds the most recently expired session of each isolated client that has no entry in `sessions`.
void SessionModel::addIsolatedClients(std::vector<RunSession>& sessions) const {
    const analysis::RequestTracker& requests = m_clientState.requests;
    for (const Fault& cut : m_index.shownState().faults().of(FaultKind::ClientCut)) {
        const std::string client = requests.currentName(cut.text, m_index.shownState().seq());
        const auto belongsToClient = [&](SessionId session) { return requests.clientNameOf(session) == client; };
        if (std::ranges::any_of(sessions, belongsToClient, &RunSession::id)) continue;

        std::pair<VirtualTime, SessionId> last;
        for (const auto& [session, at] : m_clientState.sessions.expiredSessions())
            if (at <= m_index.now() && belongsToClient(session)) last = std::max(last, {at, session});
        if (!last.second) continue;

        RunSession& expired = sessions.emplace_back();
        expired.id = last.second;
        expired.name = model::clientListName(client);
        expired.server = tr("none", "a session without a connection");
        expired.lifetime = {model::SessionLifetime::State::Expired, {}, true};
        expired.state = model::lifetimeText(expired.lifetime);
    }
}

/// Anchors each row at the first session of its program, and sorts the rows. A client that reconnects with a new
/// session therefore keeps its position.
void SessionModel::sortByProgram(std::vector<RunSession>& sessions) const {
    const analysis::RequestTracker& requests = m_clientState.requests;
    std::map<std::string, SessionAge> oldestByProgram;
    const auto consider = [&](SessionId session, VirtualTime expiredAt) {
        const std::string& name = requests.clientNameOf(session);
        const std::string program = analysis::programNameOf(name);
        // The newest session has the program's name. Older ones have a suffix, as in "ann #1".
        const SessionAge age{.expiredAt = expiredAt, .isNewest = name == program, .id = session};
        SessionAge& oldest = oldestByProgram.try_emplace(program, age).first->second;
        oldest = std::min(oldest, age);
    };

    for (const auto& [session, at] : m_clientState.sessions.expiredSessions())
        consider(session, at);
    for (const RunSession& each : sessions)
        consider(each.id, VirtualTime::never());

    for (RunSession& each : sessions) {
        const std::string program = analysis::programNameOf(requests.clientNameOf(each.id));
        each.anchorId = program.empty() ? each.id : oldestByProgram.at(program).id;
    }
    std::ranges::sort(sessions, {}, &RunSession::sortKey);
}

/// Moves the rows of each process behind its first row. `sessions` must be sorted by program, because that order
/// decides which row is the first.
void SessionModel::groupByProcess(std::vector<RunSession>& sessions) const {
    struct Group {
        SessionId anchorId;
        int size = 0;
    };

    // The other rows of a process take the anchor of its first row.
    std::map<std::string, Group> groups;
    for (RunSession& each : sessions) {
        each.owner = m_owners.ownerOf(each.id);
        if (each.owner.processId == 0) continue;

        Group& group = groups.try_emplace(each.owner.key(), Group{each.anchorId}).first->second;
        each.anchorId = group.anchorId;
        ++group.size;
    }

    constexpr int ManySessions = 4;
    for (RunSession& each : sessions)
        each.isOneOfMany = each.owner.processId != 0 && groups.at(each.owner.key()).size >= ManySessions;
    std::ranges::sort(sessions, {}, &RunSession::sortKey);

    // Only the first row of a process shows the count, because extract() removes the group.
    for (RunSession& each : sessions)
        if (const auto group = groups.extract(each.owner.key())) each.sessionCountOfProcess = group.mapped().size;
}

int SessionModel::connectedProgramCount() const {
    std::set<std::string> programs;
    for (const auto& [connection, client] : m_index.clients()) {
        if (!client.isExternal || !client.session) continue;

        const analysis::ClientProcess& owner = m_owners.ownerOf(client.session);
        programs.insert(owner.processId != 0 ? owner.key() : toString(client.session));
    }
    return static_cast<int>(programs.size());
}

QString SessionModel::processText(const RunSession& session, int role) {
    if (session.owner.processId == 0) return {};

    // The name of the session has its own column, and usually is that of the program.
    const bool repeatsName =
        role == Qt::DisplayRole && session.name.startsWith(model::HistoryText::program(session.owner.process()));
    const QString process = repeatsName ? tr("PID %1").arg(QString::number(session.owner.processId))
                                        : model::HistoryText::process(session.owner.process());
    if (session.sessionCountOfProcess > 1)
        return tr("%1 ×%2").arg(process, QString::number(session.sessionCountOfProcess));
    return session.sessionCountOfProcess == 1 || role == Qt::ToolTipRole ? process : QString();
}

void SessionModel::refresh(NodeId replica) {
    std::vector<RunSession> fresh;
    auto* node = findValue(m_index.nodes(), replica);
    if (node) {
        const tree::Tree tree = model::effectiveTreeOf(m_index, *node);
        Connections connections;
        for (const auto& [connection, view] : m_index.clients())
            connections.emplace(view.session, connection);
        tree.sessions().forEach([&](SessionId id, const tree::SessionInfo& info) {
            fresh.push_back(makeSession(id, info.timeoutMs, tree, connections));
        });
    }

    addIsolatedClients(fresh);
    sortByProgram(fresh);
    m_owners.update();
    groupByProcess(fresh);
    setRows(std::move(fresh));
}

QModelIndex SessionModel::indexOf(const std::string& client) const {
    if (client.empty()) return {};

    for (int row = rowCount() - 1; row >= 0; --row)
        if (m_clientState.requests.clientNameOf(rows().begin()[row].id) == client) return index(row, 0);
    return {};
}

QVariant SessionModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    const RunSession& session = *rowAt(index);
    const int column = index.column();

    const bool isExpiring = session.lifetime.state == model::SessionLifetime::State::Expiring;
    if (role == TimeoutFractionRole && isExpiring && session.timeoutMs > 0)
        return static_cast<double>(session.lifetime.remaining.us) / 1000.0 / session.timeoutMs;
    if (role == Qt::EditRole) return toQString(m_clientState.requests.externalName(session.id));

    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole;
    if (isText && column == SessionRow::ProcessColumn) return processText(session, role);
    if (role != Qt::ToolTipRole || column != SessionRow::NameColumn) return session.data(column, role);

    const QString name = model::sessionName(session.id, m_clientState.requests);
    if (session.timeoutMs == 0)
        return tr("%1: the session has expired. No server can notify the client while it is isolated.").arg(name);
    return tr("%1, timeout %2 ms. The leader expires the session at the first tick after the timeout.")
        .arg(name, QString::number(session.timeoutMs));
}

Qt::ItemFlags SessionModel::flags(const QModelIndex& index) const {
    const Qt::ItemFlags usual = RowModel::flags(index);
    const bool isName = index.isValid() && index.column() == SessionRow::NameColumn;
    return isName && rowAt(index)->externalConnection ? usual | Qt::ItemIsEditable : usual;
}

bool SessionModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    const std::string name = value.toString().trimmed().toStdString();
    if (role != Qt::EditRole || !command::isValidClientName(name)) return false;

    const RunSession& session = *rowAt(index);
    if (name != m_clientState.requests.externalName(session.id)) emit renameRequested(session.externalConnection, name);
    return true;
}

}  // namespace qs::views

#include "moc_session_model.cpp"
