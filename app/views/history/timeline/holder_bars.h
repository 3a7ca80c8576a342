// Computes the time band's bars for the holders of one lock. Built-in clients report when they believe that they hold
// the lock. An external client's bar lasts as long as its znode is first in the queue. If an external client's session
// expires, a second bar covers the period in which the client may not know that it has lost the lock.
#pragma once

#include <QString>
#include <vector>

#include "app/model/clients/client_info.h"
#include "app/views/history/timeline/time_band_index.h"

namespace qs::views {

struct LockHolderBar {
    QString holderName;
    QString label;
    Zxid fencingToken;
    double left = 0;  ///< Start position, as returned by TimeBandIndex::positionOf().
    double right = 0;
    bool isStale = false;  ///< True if the client has lost the lock but believes that it still holds it.
    int lane = 0;          ///< The row of the bar: 0 or 1.
};

/// Returns the bars for the lock at `path`, sorted by fencing token. Only the most recent bars of external clients are
/// included.
std::vector<LockHolderBar> lockHolderBarsOf(const std::string& path, const TimeBandIndex& band,
                                            const model::TraceIndex& index, const model::ClientInfo& clients);

}  // namespace qs::views
