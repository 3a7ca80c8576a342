// Finds the faults that a record begins or ends. The timeline and the charts draw faults as bands.
#pragma once

#include <map>
#include <string_view>
#include <vector>

#include "app/model/store/record_store.h"

namespace qs::app {

enum class FaultKind : std::uint8_t { Cut, Hold, Delay, Clog, Dead, Frozen, Slow, Disk, Clock };

struct FaultChange {
    FaultKind kind;
    NodeId from;  ///< the faulty node, or the sender of the faulty link
    NodeId to;    ///< the receiver of the faulty link; none: the fault concerns a node
    bool begins = false;
    VirtualTime until = VirtualTime::never();  ///< end of a fault that begins, if known beforehand
};

/// Whether the record comes from a command `name`, which moves the faults of a client to its new name.
bool isOfRenaming(const trace::Record& r, const RecordStore& records);

/// Whether the text can be that of a command which breaks the connection of a client. It is faster than parsing.
bool mayBreakConnection(std::string_view command);

class FaultFold {
public:
    /// The changes that the record makes, in order. A change may begin a fault that lasts already, or end a fault that
    /// does not last; the caller must ignore such changes.
    std::vector<FaultChange> fold(const trace::Record& r);

private:
    static void foldNode(const trace::Record& r, std::vector<FaultChange>& out);
    void foldLink(const trace::Record& r, std::vector<FaultChange>& out);

    std::map<std::pair<NodeId, NodeId>, int> m_holds;  ///< number of holds on each link
};

}  // namespace qs::app
