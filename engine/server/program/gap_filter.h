// Reduces a server's trace to the little that it still sends during a gap (trace::TraceGap). These records keep the
// roles, connections, sessions and watches up to date, which the state at the end of the gap does not include.
#pragma once

#include <set>
#include <utility>

#include "engine/trace/record/journal.h"

namespace qs::server {

class GapFilter {
public:
    /// Records the beginning of the gap.
    GapFilter(NodeId self, VirtualTime now);

    /// Returns the next batch of a separate trace, which has the kept records without their causes. Their transactions
    /// are placeholders. `tables` belongs to `batch`.
    trace::Batch filter(const trace::Batch& batch, const trace::Tables& tables);

private:
    bool keeps(const trace::Record& record);

    trace::Journal m_journal;
    /// The connection and xid of each pending request that has no record. The responses to earlier requests are kept.
    std::set<std::pair<ConnectionId, std::int32_t>> m_omittedCalls;
};

}  // namespace qs::server
