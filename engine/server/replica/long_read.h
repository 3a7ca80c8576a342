// The one read at a time whose answer takes more than a step. It sees the tree as it was at its beginning, where it
// has set its watch, too. The later events of its connection wait behind the answer, so the client gets the same bytes
// as if the answer had been made at once.
#pragma once

#include "engine/server/replica/listing.h"
#include "engine/server/replica/view.h"

namespace qs::node {

struct LongRead {
    ConnectionId connection;  ///< Invariant: the read is the first request in its queue
    View view;
    Listing listing;
    std::list<std::string> pieces = {};  ///< the part of the frame that is not sent; empty until the listing is done
    std::string events = {};             ///< frames of the events that wait
};

}  // namespace qs::node
