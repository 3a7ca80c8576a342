// Binary search over indices, for sequences that have no random-access iterators.
#pragma once

#include <cstddef>

namespace qs::invariants {

/// Returns the first index below `count` for which isBefore(index) is false, or `count` if there is none. isBefore()
/// must also be false for all later indices.
template <class Predicate>
std::size_t partitionPoint(std::size_t count, Predicate isBefore) {
    std::size_t low = 0;
    for (std::size_t high = count; low < high;) {
        const std::size_t middle = (low + high) / 2;
        if (isBefore(middle)) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

}  // namespace qs::invariants
