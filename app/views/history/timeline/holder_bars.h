// The bars of the time band for the holders of one lock. A client of this program says itself when it takes the lock
// for its own. For any other client the bar lasts as long as its znode is the first one; if it loses the lock with its
// session, a second bar goes on as long as it may not know that.
#pragma once

#include <QString>
#include <vector>

#include "app/model/clients/client_info.h"
#include "app/views/history/timeline/band_index.h"

namespace qs::app {

struct HolderBar {
    QString holder;
    QString label;
    Zxid token;
    double left = 0;  ///< place of its begin, as BandIndex::placeOf() has it
    double right = 0;
    bool isStale = false;  ///< the client takes the lock for its own, and has lost it
    int lane = 0;          ///< line of the bar: 0 or 1
};

/// The bars for the lock at `path`, in the order of their tokens. Of the bars of other programs, only the newest.
std::vector<HolderBar> holderBarsOf(const std::string& path, const BandIndex& band, const TraceIndex& index,
                                    const ClientInfo& clients);

}  // namespace qs::app
