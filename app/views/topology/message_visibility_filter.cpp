#include "app/views/topology/message_visibility_filter.h"

namespace qs::app {

MessageVisibilityFilter::MessageVisibilityFilter(const TraceIndex& index, bool isPartitioned) {
    for (const auto& [from, sender] : index.nodes()) {
        for (const auto& [to, receiver] : index.nodes()) {
            if (from == to || !receiver.isAlive) continue;
            const std::uint64_t bit = std::uint64_t{1} << to.value;
            const bool cut = index.isLinkCut(from, to);
            if (!cut) m_open[from.value] |= bit;
            if (!cut || !isPartitioned) m_visible[from.value] |= bit;
        }
    }
}

}  // namespace qs::app
