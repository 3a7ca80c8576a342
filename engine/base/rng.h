// A random number generator that produces the same sequence with every standard library. It has its own range functions
// because the C++ standard specifies the engines but not the distributions.
// Source: xoshiro256**, seeded by SplitMix64 (Blackman and Vigna, 2018).
#pragma once

#include <array>
#include <cstdint>

#include "engine/base/check.h"

namespace qs {

class Rng {
public:
    explicit Rng(std::uint64_t seed);
    std::uint64_t next();
    /// Uniform in [0, bound). Requires: bound > 0.
    std::uint64_t uniformBelow(std::uint64_t bound);
    /// Uniform in [low, high]. Requires: low <= high.
    std::int64_t uniformBetween(std::int64_t low, std::int64_t high);
    /// True with probability numerator/denominator.
    bool withProbability(std::uint64_t numerator, std::uint64_t denominator) {
        return uniformBelow(denominator) < numerator;
    }
    /// Returns a generator with an independent sequence. Draws one number from this generator.
    Rng fork() { return Rng(next()); }

private:
    std::array<std::uint64_t, 4> m_state{};
};

/// Mixes a value into a running 64-bit hash using the SplitMix64 finalizer. The result depends on the order of values.
std::uint64_t mixHash(std::uint64_t hash, std::uint64_t value);

}  // namespace qs
