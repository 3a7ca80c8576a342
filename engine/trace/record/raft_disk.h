// What a Raft server has on its disk according to the trace. An index and a term identify an entry, so a log is fully
// described by the indices at which its terms begin.
#pragma once

#include <map>

#include "engine/trace/record/record.h"

namespace qs::trace {

class LogTerms {
public:
    std::uint64_t lastIndex() const { return m_lastIndex; }
    /// Returns 0 if there is no such entry, or if the trace has not shown it because it is part of a snapshot.
    std::uint32_t termAt(std::uint64_t index) const {
        const auto after = m_terms.upper_bound(index);
        return index > m_lastIndex || after == m_terms.begin() ? 0 : std::prev(after)->second;
    }
    /// Whether the log has this entry, or a snapshot in its place.
    bool covers(std::uint64_t index, std::uint32_t term) const {
        return index <= m_lastIndex && (termAt(index) == term || termAt(index) == 0);
    }

    /// Makes the log end with entries of `term` from `first` to `last`.
    void replaceFrom(std::uint64_t first, std::uint64_t last, std::uint32_t term);
    /// Applies a restart from a snapshot and a log that ends at `last`. Entries that are new to the trace follow.
    void recover(std::uint64_t snapshot, std::uint64_t last);

private:
    std::map<std::uint64_t, std::uint32_t> m_terms;  ///< Each applies up to the next index.
    std::uint64_t m_lastIndex = 0;
};

struct RaftDisk {
    VoteSaved vote = {};
    LogTerms log = {};

    /// Applies any record of the disk's node.
    void apply(const Record& r);
};

}  // namespace qs::trace
