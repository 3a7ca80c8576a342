// Encodes the state of a state machine as a sequence of 64-bit words, so that tools can compare states. Two states with
// equal encodings have the same future behavior, unless the state machine's encoder documents an exception. Encodings
// are comparable only within one process and are never written to a file.
#pragma once

#include <compare>
#include <cstdint>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

namespace qs {

class StateEncoding {
public:
    template <class T>
    requires(std::is_integral_v<T> || std::is_enum_v<T>) void add(T value) {
        m_words.push_back(static_cast<std::uint64_t>(value));
    }
    /// Adds an identifier such as a NodeId, Epoch or Zxid.
    template <class Id>
    requires requires(const Id& id) { id.value; }
    void add(const Id& id) { add(id.value); }
    /// Adds several values in order.
    template <class First, class Second, class... Rest>
    void add(const First& first, const Second& second, const Rest&... rest) {
        add(first);
        add(second, rest...);
    }
    /// Adds the length of `text`, followed by its bytes.
    void addText(std::string_view text);
    void append(const StateEncoding& other);
    const std::vector<std::uint64_t>& words() const { return m_words; }
    void clear() { m_words.clear(); }

private:
    std::vector<std::uint64_t> m_words;
};

/// A 128-bit hash of a word sequence. Among 10^9 states, the probability of a collision is about 10^-21.
struct Fingerprint {
    std::uint64_t high = 0;
    std::uint64_t low = 0;
    auto operator<=>(const Fingerprint&) const = default;
};
Fingerprint fingerprintOf(std::span<const std::uint64_t> words);
inline Fingerprint fingerprintOf(const StateEncoding& state) {
    return fingerprintOf(state.words());
}

}  // namespace qs
