// Stores every record of a run once for all views, and finds records by seq, by time and by cause. Takes about 110
// bytes a record. Lives on the GUI thread.
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "engine/trace/record/batch.h"

namespace qs::app {

class RecordStore {
public:
    /// `roles`: those of a Paxos ensemble, for the names of its nodes.
    explicit RecordStore(const PaxosRules& roles = {}) { m_tables.setRoles(roles); }

    /// Requires: the batch continues the ones before it (seq without a hole).
    void append(const trace::Batch& batch);

    const trace::Tables& tables() const { return m_tables; }
    /// Records are numbered 1..size() by their seq.
    std::uint64_t size() const { return m_size; }
    bool contains(std::uint64_t seq) const { return seq >= 1 && seq <= m_size; }
    /// Requires: contains(seq).
    const trace::Record& at(std::uint64_t seq) const { return chunkOf(seq).records[(seq - 1) % ChunkSize]; }
    /// Seq of the last record at or before the moment; 0: none.
    std::uint64_t lastAt(VirtualTime time) const;
    /// Seqs of the records that name `seq` as their cause, ascending.
    std::vector<std::uint64_t> effectsOf(std::uint64_t seq) const;
    /// Seq of the first record that proposes the transaction; 0: there is none.
    std::uint64_t proposedAt(trace::TxnRef txn) const;

private:
    static constexpr std::size_t ChunkSize = 4096;
    /// Storage for ChunkSize records. Chunks never grow or move, so that a long run causes no pauses.
    struct Chunk {
        std::vector<trace::Record> records;                 ///< records of the chunk; the capacity is reserved at once
        std::array<std::uint32_t, ChunkSize> lastEffect{};  ///< by record: seq of the record's newest effect; 0: none
        /// By record: seq of the previous effect of the record's cause; 0: none.
        std::array<std::uint32_t, ChunkSize> previousEffect{};
    };
    Chunk& chunkOf(std::uint64_t seq) const { return *m_chunks[(seq - 1) / ChunkSize]; }

    trace::Tables m_tables;
    std::vector<std::unique_ptr<Chunk>> m_chunks;
    std::uint64_t m_size = 0;
    /// By TxnRef::index: seq of the first record that proposes the transaction; 0: none.
    std::vector<std::uint32_t> m_proposed;
};

}  // namespace qs::app
