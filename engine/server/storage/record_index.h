// RecordIndex: zxid and end offset of each record in one log file. It takes only four bytes a record, because a log can
// have very many records.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/ids.h"
#include "engine/base/persistent_vector.h"

namespace qs {
class StateEncoding;
}

namespace qs::storage {

/// Records in the order of the file. Copies share the unchanged part.
class RecordIndex {
public:
    RecordIndex();

    bool empty() const { return m_sizes.empty(); }
    /// Zxid of the last record; zero when empty.
    Zxid last() const { return m_runs.empty() ? Zxid{} : m_runs.back().last(); }
    /// Offset in the file after the last record, or after the file's header when empty.
    std::uint64_t end() const { return m_end; }

    /// Adds the next record, which ends at offset `end`. Requires: end > end().
    void add(Zxid zxid, std::uint64_t end);
    /// Removes all records above `zxid`.
    void truncateAfter(Zxid zxid);

    void appendState(StateEncoding& out) const;

private:
    /// Records with consecutive zxids.
    struct Run {
        Zxid first;
        std::uint64_t count = 0;
        Zxid last() const { return Zxid{first.value + count - 1}; }
    };

    std::vector<Run> m_runs;                  ///< all records; few runs, because zxids are consecutive within an epoch
    PersistentVector<std::uint32_t> m_sizes;  ///< length of each record in bytes
    std::uint64_t m_end;
};

}  // namespace qs::storage
