#include "engine/base/rng.h"

#include <bit>

namespace qs {

namespace {

std::uint64_t splitMix(std::uint64_t& state) {
    state += 0x9e3779b97f4a7c15ULL;
    std::uint64_t z = state;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
    z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
    return z ^ (z >> 31);
}

}  // namespace

Rng::Rng(std::uint64_t seed) {
    for (auto& word : m_state)
        word = splitMix(seed);
}

std::uint64_t Rng::next() {
    const std::uint64_t result = std::rotl(m_state[1] * 5, 7) * 9;
    const std::uint64_t t = m_state[1] << 17;
    m_state[2] ^= m_state[0];
    m_state[3] ^= m_state[1];
    m_state[1] ^= m_state[2];
    m_state[0] ^= m_state[3];
    m_state[2] ^= t;
    m_state[3] = std::rotl(m_state[3], 45);
    return result;
}

std::uint64_t Rng::uniformBelow(std::uint64_t bound) {
    QS_CHECK(bound > 0);
    const std::uint64_t limit =
        UINT64_MAX - UINT64_MAX % bound;  // Reject values at or above this limit to avoid modulo bias.
    std::uint64_t draw = next();
    while (draw >= limit)
        draw = next();
    return draw % bound;
}

std::int64_t Rng::uniformBetween(std::int64_t low, std::int64_t high) {
    QS_CHECK(low <= high);
    return low + static_cast<std::int64_t>(uniformBelow(static_cast<std::uint64_t>(high - low) + 1));
}

std::uint64_t mixHash(std::uint64_t hash, std::uint64_t value) {
    std::uint64_t state = hash ^ value;
    return splitMix(state);
}

}  // namespace qs
