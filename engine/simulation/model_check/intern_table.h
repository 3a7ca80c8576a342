// Interns values that many model states share. Each value is stored once with its fingerprint and is identified by an
// index. A model state then consists of a few indices (SPIN's collapse compression), and a replica's reaction to an
// input is computed only once. The indices depend on the search order, but the fingerprints depend only on the values.
#pragma once

#include <cstdint>
#include <deque>
#include <unordered_map>

#include "engine/base/state_encoding.h"

namespace qs::model_check {

struct FingerprintHash {
    std::size_t operator()(const Fingerprint& f) const { return f.high; }
};

inline void append(const Fingerprint& fingerprint, StateEncoding& out) {
    out.add(fingerprint.high);
    out.add(fingerprint.low);
}

template <class T>
class InternTable {
public:
    struct Entry {
        T value;
        Fingerprint fingerprint;
    };

    /// Returns the ID of the value. Stores the value only if its fingerprint is new.
    std::uint32_t intern(T value, const Fingerprint& fingerprint) {
        const auto [it, isNew] = m_numbers.try_emplace(fingerprint, static_cast<std::uint32_t>(m_entries.size()));
        if (isNew) m_entries.push_back({std::move(value), fingerprint});
        return it->second;
    }
    const Entry& operator[](std::uint32_t number) const { return m_entries[number]; }
    std::size_t size() const { return m_entries.size(); }

private:
    std::deque<Entry> m_entries;
    std::unordered_map<Fingerprint, std::uint32_t, FingerprintHash> m_numbers;
};

}  // namespace qs::model_check
