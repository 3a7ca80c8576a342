// The entries of a Raft server that follow its snapshot. Terms never decrease along a log.
// Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", sections 5.3 and 7.
#pragma once

#include <algorithm>
#include <deque>

#include "engine/protocols/request_log/consensus.h"

namespace qs::raft {

using namespace request_log;

using Term = std::uint32_t;
using Index = Slot;

/// Converts a term for the request log and the trace. A term has at most one leader, so it need not name a proposer.
inline Ballot toBallot(Term term) {
    return Ballot::of(term, {});
}

/// Each term starts with a Leads entry, which is Raft's no-op. A state therefore knows the term of its last entry.
inline Term lastIncludedTerm(const ReplicatedState& snapshot) {
    return snapshot.leader.round();
}

inline Index lastIncludedIndex(const ReplicatedState& snapshot) {
    return snapshot.firstOpenSlot() - 1;
}

/// Like Entry::label(), in Raft's terms.
inline std::string labelOf(const Entry& entry) {
    return std::holds_alternative<Leads>(entry.command) ? "no-op" : entry.label();
}

class Log {
public:
    /// The index before the first entry. The entries up to it are committed and have been discarded.
    Index baseIndex() const { return m_baseIndex; }
    Index lastIndex() const { return m_baseIndex + m_entries.size(); }
    Term lastTerm() const { return termAt(lastIndex()); }
    /// Requires: baseIndex() < index <= lastIndex().
    const EntryPtr& at(Index index) const { return m_entries.at(index - m_baseIndex - 1); }
    /// Requires: baseIndex() <= index <= lastIndex().
    Term termAt(Index index) const { return index == m_baseIndex ? m_baseTerm : at(index)->origin.round(); }
    bool contains(Index index, Term term) const {
        return index >= m_baseIndex && index <= lastIndex() && termAt(index) == term;
    }
    /// Returns the index of the last entry up to and including this term, or baseIndex() if there is none.
    Index endOfTerm(Term term) const {
        const auto end =
            std::ranges::upper_bound(m_entries, term, {}, [](const EntryPtr& e) { return e->origin.round(); });
        return m_baseIndex + static_cast<Index>(end - m_entries.begin());
    }
    /// The approximate memory of the entries.
    std::size_t bytes() const { return m_bytes; }

    void append(const EntryPtr& entry) { m_bytes += memoryOf(*m_entries.emplace_back(entry)); }
    /// Removes the entry at `index` and all that follow it.
    void truncateFrom(Index index) {
        for (; !m_entries.empty() && lastIndex() >= index; m_entries.pop_back())
            m_bytes -= memoryOf(*m_entries.back());
    }
    /// Requires: there is an entry.
    void discardFirst() {
        m_baseTerm = m_entries.front()->origin.round();
        m_bytes -= memoryOf(*m_entries.front());
        m_entries.pop_front();
        ++m_baseIndex;
    }
    /// Discards the entries that the snapshot covers, and all others too unless they continue it (figure 13).
    void compact(const ReplicatedState& snapshot) {
        if (!contains(lastIncludedIndex(snapshot), lastIncludedTerm(snapshot))) truncateFrom(0);
        while (!m_entries.empty() && m_baseIndex < lastIncludedIndex(snapshot))
            discardFirst();
        m_baseIndex = lastIncludedIndex(snapshot);
        m_baseTerm = lastIncludedTerm(snapshot);
    }

private:
    /// A request is held both decoded and encoded.
    static std::size_t memoryOf(const Entry& entry) { return 384 + 2 * entry.size(); }

    Index m_baseIndex = 0;
    Term m_baseTerm = 0;
    std::deque<EntryPtr> m_entries;
    std::size_t m_bytes = 0;
};

}  // namespace qs::raft
