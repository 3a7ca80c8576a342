// Starts a replay when the user acts on a cluster of real processes, and when its nodes change their roles. At most one
// subject waits for the current replay to end, so the view never falls further and further behind.
#pragma once

#include <QObject>
#include <optional>

#include "app/gui/views/playback/history_player.h"

namespace qs::views {

class AutoReplay : public QObject {
public:
    /// Create this object before the views, so that it moves the cursor back before they draw an outcome.
    AutoReplay(const model::TraceIndex& index, model::ViewState& state, const model::LiveStatus& live,
               HistoryPlayer& player);

    /// Sets whether the window shows a view that animates messages. Other views stay in the present.
    void setAnimationVisible(bool isVisible);

private:
    bool isEnabled() const;
    void readNewRecords();
    void noteSubjectOf(const trace::Record& record);
    bool isUserRequest(const trace::Record& record) const;
    void onCursorChanged();
    void startWaitingSubject();

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    const model::LiveStatus& m_live;
    HistoryPlayer& m_player;
    bool m_isAnimationVisible = false;
    bool m_hasReplayedElection = false;      ///< Since the last fault or new leader.
    std::uint64_t m_readSeq;                 ///< The last record that was examined.
    std::uint64_t m_shownSeq;                ///< No replay goes back to this record or an earlier one.
    std::optional<ReplaySubject> m_waiting;  ///< It waits for its first message, or for the current replay to end.
};

}  // namespace qs::views
