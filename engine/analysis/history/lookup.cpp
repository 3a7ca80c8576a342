#include "engine/analysis/history/lookup.h"

#include <algorithm>

namespace qs::analysis {

namespace {

/// Returns the last segment that begins before any server has applied the transaction.
Result<std::size_t> segmentThatApplies(trace::Recording& recording, Zxid zxid) {
    std::size_t first = recording.firstSegment();
    std::size_t last = recording.lastSegment();
    while (first < last) {
        const std::size_t middle = last - (last - first) / 2;
        const auto segment = recording.segment(middle);
        QS_TRY(segment);

        const trace::Checkpoint& checkpoint = (*segment)->checkpoint;
        const Zxid committed = (*segment)->tables.zxid(checkpoint.lastCommittedTxn((*segment)->tables));
        if (committed < zxid) {
            first = middle;
        } else {
            last = middle - 1;
        }
    }
    return first;
}

class TxnFinder final : public RecordConsumer {
public:
    explicit TxnFinder(Zxid zxid) : m_zxid(zxid), m_requests([this](TracedRequest ended) { onRequest(ended); }) {}

    void restore(const trace::Checkpoint& checkpoint, TableView tables) override {
        m_requests.restore(checkpoint, tables);
    }

    void apply(const trace::Record& record, TableView tables) override {
        m_requests.apply(record, tables);
        const std::vector<trace::TxnRef>& txns = m_requests.sessions().newTxns();
        const auto ref = std::ranges::find(txns, m_zxid, [tables](trace::TxnRef each) { return tables.zxid(each); });
        const tree::Txn* txn = ref != txns.end() ? tables.txn(*ref) : nullptr;
        if (!txn) return;

        const ClientProcess& client = m_requests.sessions().ownerOf(txn->session);
        m_found = {std::make_shared<const tree::Txn>(*txn), record.at, client, std::nullopt};
    }

    /// The response can follow the commit by as long as the request's server lags behind the leader.
    bool isDone() const {
        if (!m_found) return m_requests.sessions().lastZxid() > m_zxid;

        const auto mayBeTheRequest = [this](const TracedRequest& pending) {
            return pending.session == m_found->txn->session && pending.receivedAt <= m_found->appliedAt;
        };
        return m_found->request || std::ranges::none_of(m_requests.pendingRequests(), mayBeTheRequest);
    }

    const std::optional<TracedTxn>& found() const { return m_found; }

private:
    void onRequest(TracedRequest& request) {
        // The response to a rejected write may carry the zxid of an earlier transaction.
        const bool isIt = m_found && request.zxid == m_zxid && request.session == m_found->txn->session;
        if (isIt && !m_found->request) m_found->request = std::move(request);
    }

    const Zxid m_zxid;
    RequestScanner m_requests;
    std::optional<TracedTxn> m_found;
};

class ChangeFinder final : public RecordConsumer {
public:
    explicit ChangeFinder(std::string path) : m_path(std::move(path)) {}

    void restore(const trace::Checkpoint&, TableView) override {}
    void apply(const trace::Record& record, TableView tables) override {
        const auto* applied = trace::as<trace::Applied>(record);
        const tree::Txn* txn = applied && applied->zxid > m_last ? tables.txn(applied->txn) : nullptr;
        if (!txn) return;

        for (const std::string_view path : tree::pathsOf(txn->body)) {
            if (path == m_path) m_last = applied->zxid;
            if (isAtOrBelow(path, m_path)) m_lastBelow = std::max(m_lastBelow, applied->zxid);
        }
    }

    Zxid last() const { return m_last != Zxid{} ? m_last : m_lastBelow; }

private:
    const std::string m_path;
    Zxid m_last;
    Zxid m_lastBelow;
};

}  // namespace

bool isAtOrBelow(std::string_view path, std::string_view ancestor) {
    if (ancestor.ends_with('/')) ancestor.remove_suffix(1);
    return path.starts_with(ancestor) && (path.size() == ancestor.size() || path[ancestor.size()] == '/');
}

Result<std::optional<TracedTxn>> findTxn(trace::Recording& recording, Zxid zxid) {
    const Result<std::size_t> segment = segmentThatApplies(recording, zxid);
    QS_TRY(segment);

    // Several segments can start at the same time, and the cursor picks the last of them.
    RecordingCursor cursor(recording.summary(*segment).startTime - VirtualTime{1});
    TxnFinder finder(zxid);
    while (!finder.isDone()) {
        const Result<bool> hasRead = cursor.readSegment(recording, finder);
        QS_TRY(hasRead);
        if (!*hasRead) break;
    }

    const std::optional<TracedTxn>& found = finder.found();
    const bool isFromEarlierRun = found && !found->request && found->txn->timeMs < recording.header().startUnixMs;
    if (isFromEarlierRun) return std::optional<TracedTxn>();
    return found;
}

Result<std::optional<TracedSession>> findSession(trace::Recording& recording, SessionId id) {
    std::optional<TracedSession> found;
    RequestScanner scanner({}, [&](const TracedSession& ended) {
        if (ended.id == id) found = ended;
    });

    RecordingCursor cursor;
    while (!found) {
        const Result<bool> hasRead = cursor.readSegment(recording, scanner);
        QS_TRY(hasRead);
        if (!*hasRead) break;
    }

    const TracedSession* open = scanner.sessions().find(id);
    if (!found && open) found = *open;
    return found;
}

Result<SessionId> findLastSessionOf(trace::Recording& recording, const std::string& client) {
    SessionId found;
    std::pair<bool, bool> best;
    const auto consider = [&](const TracedSession& session) {
        const bool isNamed = session.client.name == client || session.client.label == client;
        const std::pair rank{isNamed, session.end == SessionEnd::Expired};
        if (rank < best || !session.client.isCalled(client)) return;

        found = session.id;
        best = rank;
    };
    RequestScanner scanner({}, consider);
    QS_TRY(RecordingCursor().read(recording, scanner));

    for (const auto& [id, session] : scanner.sessions().openSessions())
        consider(session);
    return found;
}

Result<Zxid> findLastChange(trace::Recording& recording, const std::string& path) {
    ChangeFinder finder(path);
    QS_TRY(RecordingCursor().read(recording, finder));
    return finder.last();
}

Result<std::vector<TracedSession>> findOpenSessions(trace::Recording& recording) {
    RequestScanner scanner({});
    QS_TRY(RecordingCursor(VirtualTime::never()).read(recording, scanner));
    const ClientDirectory& sessions = scanner.sessions();

    std::vector<TracedSession> out;
    for (const auto* each : {&sessions.inheritedSessions(), &sessions.openSessions()})
        for (const auto& [id, session] : *each)
            out.push_back(session);
    return out;
}

}  // namespace qs::analysis
