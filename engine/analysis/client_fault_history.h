// Records the faults that commands have injected into the links of each client. A client is identified by the name that
// it had at the time (see ClientDirectory::nameAt()).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/trace/record/tables.h"

namespace qs::analysis {

class ClientFaultHistory {
public:
    void apply(const trace::Record& record, const trace::Tables& tables);

    /// Returns the client's link faults just after record `seq`.
    ClientFault faultAt(const std::string& client, std::uint64_t seq) const;
    /// Returns when the client's link to `node` was cut, or never() if it is not cut at `t`.
    VirtualTime cutTime(const std::string& client, NodeId node, VirtualTime t) const;

private:
    struct Change {
        std::uint64_t seq = 0;
        VirtualTime at;
        ClientFault fault;
    };

    std::map<std::string, std::vector<Change>> m_changes;  ///< Keyed by client name, oldest first.
};

}  // namespace qs::analysis
