#include "app/views/clients/session_model.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "app/diagnostics/history_text.h"
#include "app/model/store/text.h"
#include "engine/analysis/program_name.h"

namespace qs::views {

SessionModel::SessionModel(const model::TraceIndex& index, const model::ClientInfo& clientState, QObject* parent)
    : ui::TableModel(
          {tr("Client"), tr("State"), tr("Server", "a node"), tr("Ephemerals"), tr("Watches"), tr("Process")}, parent),
      m_index(index),
      m_clientState(clientState),
      m_owners(index) {}

SessionModel::Session SessionModel::makeSession(SessionId id, std::int32_t timeoutMs, const tree::Tree& tree,
                                                const Connections& connections) const {
    Session out;
    out.id = id;
    out.name = model::clientListName(id, m_clientState.requests);
    out.timeoutMs = timeoutMs;
    out.lifetime = model::sessionLifetime(id, timeoutMs, m_index, m_clientState);
    const std::string client =
        m_clientState.requests.nameAt(m_clientState.requests.clientNameOf(id), m_index.shownState().seq());
    const VirtualTime now = m_index.now();
    for (auto [each, end] = connections.equal_range(id); each != end; ++each) {
        const model::ClientConnectionState& connection = m_index.clients().at(each->second);
        out.node = connection.node;
        out.linkState = model::linkStateOf(m_index.shownState(), client, connection.node);
        if (connection.isExternal && !out.externalConnection) out.externalConnection = each->second;
    }
    out.ephemerals = model::toStringList(tree.ephemeralsOf(id));

    const analysis::ConnectionSpan* span = m_clientState.sessions.connectionOf(id, now);
    if (!span || !span->isOpenAt(now)) return out;
    for (const analysis::WatchSpan& watch : span->watches) {
        if (watch.isSetAt(now)) out.watches << model::toQString(m_index.tables().text(watch.path));
    }
    return out;
}

/// Adds the most recently expired session of each isolated client that has no entry in `sessions`.
void SessionModel::addIsolatedClients(std::vector<Session>& sessions) const {
    const analysis::RequestTracker& requests = m_clientState.requests;
    for (const Fault& cut : m_index.shownState().faults().of(FaultKind::ClientCut)) {
        const std::string client = requests.currentName(cut.text, m_index.shownState().seq());
        const auto belongsToClient = [&](SessionId session) { return requests.clientNameOf(session) == client; };
        if (std::ranges::any_of(sessions, belongsToClient, &Session::id)) continue;
        std::pair<VirtualTime, SessionId> last;
        for (const auto& [session, at] : m_clientState.sessions.expiredSessions())
            if (at <= m_index.now() && belongsToClient(session)) last = std::max(last, {at, session});
        if (!last.second) continue;
        const model::SessionLifetime life{model::SessionLifetime::State::Expired, {}, true};
        sessions.push_back({last.second, model::clientListName(client), 0, life, model::ClientLinkState::Cut});
    }
}

/// Sorts the sessions so that a client that reconnects with a new session keeps its position.
void SessionModel::sortSessions(std::vector<Session>& sessions) const {
    // Sort key: expiry time, whether this is the client's newest session, and session ID.
    using Age = std::tuple<VirtualTime, bool, SessionId>;
    const analysis::RequestTracker& requests = m_clientState.requests;
    std::map<std::string, Age> firsts;
    const auto consider = [&](SessionId session, VirtualTime expired) {
        const std::string& name = requests.clientNameOf(session);
        const Age age{expired, analysis::programNameOf(name) == name, session};
        Age& first = firsts.try_emplace(analysis::programNameOf(name), age).first->second;
        first = std::min(first, age);
    };
    for (const auto& [session, at] : m_clientState.sessions.expiredSessions())
        consider(session, at);
    for (const Session& each : sessions)
        consider(each.id, VirtualTime::never());
    for (Session& each : sessions) {
        const std::string program = analysis::programNameOf(requests.clientNameOf(each.id));
        each.firstSessionId = program.empty() ? each.id : std::get<SessionId>(firsts.at(program));
    }
    std::ranges::sort(sessions, {}, &Session::sortKey);
}

/// Moves the sessions of each process behind its first one. Requires: `sessions` is sorted.
void SessionModel::groupByProcess(std::vector<Session>& sessions) const {
    struct Group {
        SessionId firstSessionId;
        int size = 0;
    };

    std::map<std::string, Group> groups;
    for (Session& each : sessions) {
        each.owner = m_owners.ownerOf(each.id);
        if (each.owner.processId == 0) continue;

        Group& group = groups.try_emplace(each.owner.key(), Group{each.firstSessionId}).first->second;
        each.firstSessionId = group.firstSessionId;
        ++group.size;
    }

    constexpr int ManySessions = 4;
    for (Session& each : sessions)
        each.isOneOfMany = each.owner.processId != 0 && groups.at(each.owner.key()).size >= ManySessions;
    std::ranges::sort(sessions, {}, &Session::sortKey);

    for (Session& each : sessions)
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

QString SessionModel::processText(const Session& session, int role) {
    if (session.owner.processId == 0) return {};

    const QString process = diagnostics::HistoryText::process(session.owner);
    if (session.sessionCountOfProcess > 1)
        return tr("%1 ×%2").arg(process, QString::number(session.sessionCountOfProcess));
    return session.sessionCountOfProcess == 1 || role == Qt::ToolTipRole ? process : QString();
}

void SessionModel::refresh(NodeId replica) {
    std::vector<Session> fresh;
    const auto node = m_index.nodes().find(replica);
    if (node != m_index.nodes().end()) {
        const tree::Tree tree = model::effectiveTreeOf(m_index, node->second);
        Connections connections;
        for (const auto& [connection, view] : m_index.clients())
            connections.emplace(view.session, connection);
        tree.sessions().forEach([&](SessionId id, const tree::SessionInfo& info) {
            fresh.push_back(makeSession(id, info.timeoutMs, tree, connections));
        });
    }
    addIsolatedClients(fresh);
    sortSessions(fresh);
    m_owners.update();
    groupByProcess(fresh);
    if (!std::ranges::equal(m_sessions, fresh, {}, &Session::sortKey, &Session::sortKey)) {
        // Remove and insert rows one by one, so that the selection stays on its session.
        for (std::size_t i = m_sessions.size(); i-- > 0;) {
            if (std::ranges::binary_search(fresh, m_sessions[i].sortKey(), {}, &Session::sortKey)) continue;
            beginRemoveRows({}, static_cast<int>(i), static_cast<int>(i));
            m_sessions.erase(m_sessions.begin() + static_cast<std::ptrdiff_t>(i));
            endRemoveRows();
        }
        for (std::size_t i = 0; i < fresh.size(); ++i) {
            if (i < m_sessions.size() && m_sessions[i].id == fresh[i].id) continue;
            beginInsertRows({}, static_cast<int>(i), static_cast<int>(i));
            m_sessions.insert(m_sessions.begin() + static_cast<std::ptrdiff_t>(i), fresh[i]);
            endInsertRows();
        }
    }
    m_sessions = std::move(fresh);
    if (!m_sessions.empty()) {
        emit dataChanged(index(0, 0), index(static_cast<int>(m_sessions.size()) - 1, ColumnCount - 1));
    }
}

SessionId SessionModel::sessionAt(const QModelIndex& index) const {
    if (!index.isValid()) return {};
    return m_sessions.at(static_cast<std::size_t>(index.row())).id;
}

bool SessionModel::hasExpired(const QModelIndex& index) const {
    return index.isValid() &&
           m_sessions.at(rowOf(sessionAt(index))).lifetime.state == model::SessionLifetime::State::Expired;
}

ConnectionId SessionModel::externalConnectionOf(SessionId session) const {
    const std::size_t row = rowOf(session);
    return row == m_sessions.size() ? ConnectionId() : m_sessions[row].externalConnection;
}

std::size_t SessionModel::rowOf(SessionId session) const {
    const auto row = std::ranges::find(m_sessions, session, &Session::id);
    return static_cast<std::size_t>(row - m_sessions.begin());
}

QModelIndex SessionModel::indexOf(SessionId session) const {
    return index(static_cast<int>(rowOf(session)), 0);
}

QModelIndex SessionModel::indexOf(const std::string& client) const {
    for (int row = rowCount(); row-- > 0 && !client.empty();)
        if (m_clientState.requests.clientNameOf(m_sessions[static_cast<std::size_t>(row)].id) == client)
            return index(row, 0);
    return {};
}

/// Returns the distinct paths that the session owns or watches, shortest first. A short path often identifies the
/// client, whereas a lock's path ends in a long sequence number.
QStringList SessionModel::pathsOf(const Session& session, int column) {
    if (column != EphemeralsColumn && column != WatchesColumn) return {};

    QStringList out = column == EphemeralsColumn ? session.ephemerals : session.watches;
    out.removeDuplicates();
    std::ranges::stable_sort(out, {}, &QString::size);
    return out;
}

QVariant SessionModel::sessionData(const Session& session, int column, int role) const {
    const bool isExpiring = session.lifetime.state == model::SessionLifetime::State::Expiring;
    if (role == TimeoutFractionRole && column == StateColumn && isExpiring && session.timeoutMs > 0) {
        return static_cast<double>(session.lifetime.remaining.us) / 1000.0 / session.timeoutMs;
    }
    if (role == Qt::EditRole) return QString::fromStdString(m_clientState.requests.externalName(session.id));
    if (role == PathsRole) return pathsOf(session, column);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    if (column == ProcessColumn) return processText(session, role);
    if (column == ServerColumn)
        return session.node ? tr("node %1").arg(session.node.value) : tr("none", "a session without a connection");
    if (column == EphemeralsColumn || column == WatchesColumn) {
        const QStringList paths = pathsOf(session, column);
        if (role == Qt::ToolTipRole) return paths.join(u'\n');
        const auto more = static_cast<int>(paths.size()) - 1;
        return more > 0 ? tr("%1 and %n more", nullptr, more).arg(paths.first()) : paths.value(0);
    }
    const bool isConnected = session.lifetime.state == model::SessionLifetime::State::Renewed;
    if (column == StateColumn && isConnected && session.linkState == model::ClientLinkState::Delayed)
        return tr("delayed", "a client");
    if (column == StateColumn) return model::lifetimeText(session.lifetime);
    if (role == Qt::DisplayRole) return session.name;
    if (session.timeoutMs == 0)
        return tr("%1: the session has expired. No server can notify the client while it is isolated.")
            .arg(model::sessionName(session.id, m_clientState.requests));
    return tr("%1, timeout %2 ms. The leader expires the session at the first tick after the timeout.")
        .arg(model::sessionName(session.id, m_clientState.requests), QString::number(session.timeoutMs));
}

QVariant SessionModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    return sessionData(m_sessions.at(static_cast<std::size_t>(index.row())), index.column(), role);
}

Qt::ItemFlags SessionModel::flags(const QModelIndex& index) const {
    const Qt::ItemFlags usual = ui::TableModel::flags(index);
    const bool named = index.isValid() && index.column() == NameColumn;
    return named && externalConnectionOf(sessionAt(index)) ? usual | Qt::ItemIsEditable : usual;
}

bool SessionModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    const std::string name = value.toString().trimmed().toStdString();
    if (role != Qt::EditRole || !command::isValidClientName(name)) return false;
    const SessionId session = sessionAt(index);
    if (name != m_clientState.requests.externalName(session)) emit renameRequested(externalConnectionOf(session), name);
    return true;
}

}  // namespace qs::views

#include "moc_session_model.cpp"
