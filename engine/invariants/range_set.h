// A set of integers that is stored as ranges, so a run of consecutive values takes constant space.
#pragma once

#include <iterator>
#include <map>

namespace qs::invariants {

template <class Number>
class RangeSet {
public:
    bool empty() const { return m_ranges.empty(); }
    bool contains(Number number) const {
        const auto after = m_ranges.upper_bound(number);
        return after != m_ranges.begin() && number < std::prev(after)->second;
    }
    /// `number` must be less than the type's maximum.
    void insert(Number number) {
        if (contains(number)) return;
        Number end = number + 1;
        auto next = m_ranges.lower_bound(number);
        if (next != m_ranges.end() && next->first == end) {
            end = next->second;
            next = m_ranges.erase(next);
        }
        if (next != m_ranges.begin() && std::prev(next)->second == number) {
            std::prev(next)->second = end;
        } else {
            m_ranges.emplace_hint(next, number, end);
        }
    }

private:
    std::map<Number, Number> m_ranges;  ///< half-open ranges, from begin to end
};

}  // namespace qs::invariants
