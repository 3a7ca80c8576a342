// The watches of all clients at the cursor, one row per client, path and type, sorted by path. A watch keeps its row
// when it fires, when it is set again, and while its client is disconnected.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "app/gui/ui/widgets/row_model.h"
#include "app/model/clients/client_info.h"

namespace qs::views {

struct WatchRow {
    enum class State {
        Set,
        /// The client has no connection. No server has the watch, but the client can restore it when it reconnects.
        Disconnected,
        NotRestored,  ///< The client has reconnected, and has not set the watch again. Some client libraries never do.
        Fired,        ///< An event has used up the one-time watch.
    };

    std::uint64_t key() const { return firstSetSeq; }
    bool operator==(const WatchRow&) const = default;

    std::uint64_t firstSetSeq = 0;  ///< The WatchSet record that added the row.
    trace::TextRef path;
    SessionId session;
    tree::WatchKind kind{};
    ConnectionId connection;
    NodeId node;
    State state = State::Set;
    std::uint64_t lastSeq = 0;   ///< The last record that set or fired the watch. Restoring it does not count.
    std::uint64_t firedSeq = 0;  ///< The last WatchFired record, or 0.
    Zxid firedZxid;              ///< The node's last transaction at that time, or 0 if it is not known.
    bool hasJustFired = false;
};

class WatchModel : public ui::RowModel<WatchRow> {
    Q_OBJECT
public:
    enum Column { Path, Client, Status };
    /// Only this many of the watches that have ended are kept, so that they do not bury the others.
    static constexpr std::size_t MaxEndedRows = 50;

    WatchModel(const model::TraceIndex& index, const model::ClientInfo& clients);

    /// Shows zxids in hexadecimal, and the paths below `commonParent` relative to it.
    void showAsInLogs(const std::string& commonParent) { m_commonParent = commonParent; }
    /// From the next refresh() on, lists only the watches whose path contains the text, or whose client it names.
    void setFilter(const QString& text);
    /// Lists the watches at the cursor. Returns true if they have changed.
    bool refresh();
    /// Returns true if the time at the cursor has started or ended a highlight since refresh().
    bool isHighlightStale() const { return isRecent(m_firedSeq) != m_hasJustFired; }
    /// Returns true if more than MaxEndedRows watches have ended, so that the oldest are no longer listed.
    bool hasForgottenWatches() const { return m_hasForgotten; }
    /// Returns the sessions that wait for a change of `path`, directly or with a recursive watch on an ancestor.
    std::set<SessionId> watchersOf(std::string_view path) const;
    const std::string& pathOf(const WatchRow& row) const { return m_index.tables().text(row.path); }

    QVariant data(const QModelIndex& index, int role) const override;

signals:
    /// Emitted when the rows have changed. `newest` is the watch that was set or fired last, or invalid if none was
    /// since the previous refresh().
    void refreshed(const QModelIndex& newest);

private:
    /// A record that affects watches or their connections.
    struct Change {
        std::uint64_t seq = 0;
        Zxid zxid;  ///< The transaction that the node applied in the same step, or 0.
    };
    using Key = std::tuple<std::string, SessionId, tree::WatcherType>;

    void indexNewRecords();
    void rewind();
    void apply(const Change& change);
    void set(const trace::Record& record, const trace::WatchSet& watch);
    void fire(const Change& change, const trace::WatchFired& event);
    /// Forgets the waiting watches of the sessions that have ended, and updates the states of the others.
    void updateStates();
    void forgetOldestEnded();

    bool isRecent(std::uint64_t seq) const;
    QString statusText(const WatchRow& row) const;
    QString describe(const WatchRow& row) const;

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    std::optional<std::string> m_commonParent;  ///< Set by showAsInLogs().
    std::string m_filter;
    std::vector<Change> m_changes;
    std::uint64_t m_indexedSeq = 0;  ///< The last record that m_changes covers.
    std::uint64_t m_appliedSeq = 0;  ///< The last Applied record up to m_indexedSeq, or 0.

    // The state after the record m_shownSeq.
    std::uint64_t m_shownSeq = 0;
    std::map<Key, WatchRow> m_watches;
    std::set<SessionId> m_closedSessions;  ///< The sessions that have closed since updateStates().
    std::uint64_t m_firedSeq = 0;          ///< The last WatchFired record, or 0.
    bool m_hasJustFired = false;
    bool m_hasForgotten = false;
};

}  // namespace qs::views
