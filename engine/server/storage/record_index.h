// Indexes the zxid and end offset of each record in a log file. It uses only four bytes per record, because a log can
// be very large.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/persistent_vector.h"

namespace qs {
class StateEncoding;
}

namespace qs::storage {

/// Records are in file order. Copies share unchanged data.
class RecordIndex {
public:
    RecordIndex();

    bool empty() const { return m_sizes.empty(); }
    /// Returns the zxid of the last record, or zero if there is none.
    Zxid lastZxid() const { return m_runs.empty() ? Zxid{} : m_runs.back().lastZxid(); }
    /// Returns the file offset after the last record, or after the header if there is none.
    std::uint64_t endOffset() const { return m_end; }

    /// Adds the next record, which ends at offset `end`. The offset must be greater than endOffset().
    void add(Zxid zxid, std::uint64_t end);
    /// Removes all records above `zxid`.
    void truncateAfter(Zxid zxid);

    void appendState(StateEncoding& out) const;

private:
    /// Records with consecutive zxids.
    struct Run {
        Zxid first;
        std::uint64_t count = 0;
        Zxid lastZxid() const { return Zxid{first.value + count - 1}; }
    };

    std::vector<Run> m_runs;  ///< all records, grouped into runs of consecutive zxids (typically one per epoch)
    PersistentVector<std::uint32_t> m_sizes;  ///< length of each record in bytes
    std::uint64_t m_end;
};

}  // namespace qs::storage
