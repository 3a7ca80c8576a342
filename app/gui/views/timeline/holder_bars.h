// Computes the time band's bars for the holders of one lock. A client's bar lasts as long as its znode is first in the
// queue. If the client loses the lock, a second bar covers the period in which it may not know that.
#pragma once

#include <QString>
#include <vector>

#include "app/gui/views/timeline/time_band_index.h"
#include "app/model/clients/client_info.h"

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

/// Returns the bars for the lock at `path`, sorted by fencing token. Only the most recent bars are included.
std::vector<LockHolderBar> lockHolderBarsOf(const std::string& path, const TimeBandIndex& band,
                                            const model::TraceIndex& index, const model::ClientInfo& clients);

}  // namespace qs::views
