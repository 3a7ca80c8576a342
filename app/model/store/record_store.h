// Stores one copy of every record in a run for all views, with lookup by sequence number, time and cause. It uses about
// 110 bytes per record and lives on the GUI thread.
#pragma once

#include <array>
#include <memory>
#include <vector>

#include "engine/trace/record/batch.h"

namespace qs::app {

class RecordStore {
public:
    /// `roles` is used to name the nodes of a Paxos ensemble.
    explicit RecordStore(const PaxosRules& roles = {}) { m_tables.setPaxosRoles(roles); }

    /// Requires: the batch follows the previous one with no gap in sequence numbers.
    void append(const trace::Batch& batch);

    const trace::Tables& tables() const { return m_tables; }
    /// Sequence numbers run from 1 to size().
    std::uint64_t size() const { return m_size; }
    bool contains(std::uint64_t seq) const { return seq >= 1 && seq <= m_size; }
    /// Requires: contains(seq).
    const trace::Record& at(std::uint64_t seq) const { return chunkOf(seq).records[(seq - 1) % ChunkSize]; }
    /// Returns the sequence number of the last record at or before `time`, or 0.
    std::uint64_t lastSeqAt(VirtualTime time) const;
    /// Returns the sequence numbers of the records caused by `seq`, in ascending order.
    std::vector<std::uint64_t> effectsOf(std::uint64_t seq) const;
    /// Returns the sequence number of the first record that proposes `txn`, or 0.
    std::uint64_t proposalSeqOf(trace::TxnRef txn) const;

private:
    static constexpr std::size_t ChunkSize = 4096;
    /// Storage for ChunkSize records. Chunks are never reallocated, which avoids pauses in long runs.
    struct Chunk {
        std::vector<trace::Record> records;  ///< The full capacity is reserved up front.
        /// For each record, the sequence number of the latest record that it caused, or 0 if there is none.
        std::array<std::uint32_t, ChunkSize> lastEffect{};
        /// For each record, the previous record with the same cause, or 0.
        std::array<std::uint32_t, ChunkSize> previousEffect{};
    };
    Chunk& chunkOf(std::uint64_t seq) const { return *m_chunks[(seq - 1) / ChunkSize]; }

    trace::Tables m_tables;
    std::vector<std::unique_ptr<Chunk>> m_chunks;
    std::uint64_t m_size = 0;
    /// The first record that proposes each transaction, or 0, indexed by TxnRef::index.
    std::vector<std::uint32_t> m_proposed;
};

}  // namespace qs::app
