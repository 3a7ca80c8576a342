// StateEncoding: the state of a state machine as a sequence of 64-bit words, for tools that compare states. If two
// states have equal words, the machine behaves the same from either state on; each machine documents its exceptions
// where it writes its words. Words are comparable only within one run of one build, so they are never written to a
// file.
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
    /// Adds an identifier: NodeId, Epoch, Zxid and the like.
    template <class Id>
    requires requires(const Id& id) { id.value; }
    void add(const Id& id) { add(id.value); }
    /// Adds several values in order.
    template <class First, class Second, class... Rest>
    void add(const First& first, const Second& second, const Rest&... rest) {
        add(first);
        add(second, rest...);
    }
    /// Adds the length of a text and its bytes.
    void addText(std::string_view text);
    void append(const StateEncoding& other) {
        m_words.insert(m_words.end(), other.m_words.begin(), other.m_words.end());
    }
    const std::vector<std::uint64_t>& words() const { return m_words; }
    void clear() { m_words.clear(); }

private:
    std::vector<std::uint64_t> m_words;
};

/// Hash of a sequence of words, in 128 bits: among 10^9 states two collide with a probability of about 10^-21.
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
