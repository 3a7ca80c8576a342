// Decides whether a register's history is linearizable by searching for an order of its operations that respects real
// time and explains every result. The search does not use zxids, so it is independent of S-01 (verification.md 4d).
// Each register is checked separately, because linearizability is a local property. Source: J. Wing, C. Gong, "Testing
// and verifying concurrent objects", 1993; G. Lowe, "Testing for linearizability", 2017 (memoization of visited
// states), as in Porcupine.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/virtual_time.h"

namespace qs::invariants {

/// One operation on a register. A register behaves like a znode: it may be absent, and its version starts at 0 and
/// increases by 1 with each set.
struct RegisterOp {
    enum class Kind : std::uint8_t { Create, Set, Delete, Read };
    enum class Result : std::uint8_t { Ok, Exists, Missing, BadVersion, Unknown };
    Kind kind = Kind::Read;
    Result result = Result::Ok;
    std::string value;  ///< the value written or read
    /// The expected version for Set and Delete (-1 for any), or the version read (-1 if unknown).
    std::int32_t version = -1;
    VirtualTime invokedAt;
    /// When the operation returned. Ignored if the result is Unknown, because such an operation may take effect at any
    /// time after `invokedAt`, or never.
    VirtualTime returnedAt = VirtualTime::never();
};

enum class LinearizabilityResult : std::uint8_t { Holds, Violated, Undecided };

struct SearchBudget {
    std::uint64_t maxSteps = 200'000;    ///< a longer search returns Undecided
    std::size_t maxConcurrentOps = 200;  ///< a history with more concurrent operations returns Undecided
};

/// Checks the operations on one register, which may be given in any order. An operation that returns at the instant
/// when another is invoked is concurrent with it.
LinearizabilityResult checkRegisterLinearizability(const std::vector<RegisterOp>& ops, const SearchBudget& budget = {});

/// The histories of many registers, by name.
class RegisterHistory {
public:
    void add(const std::string& name, RegisterOp op) { m_ops[name].push_back(std::move(op)); }
    struct Verdict {
        std::uint64_t checkedCount = 0;
        std::uint64_t undecidedCount = 0;
        std::string firstViolatingRegister;  ///< the first register whose history is not linearizable, or empty
    };
    Verdict verify(const SearchBudget& budget = {}) const;

private:
    std::map<std::string, std::vector<RegisterOp>> m_ops;
};

}  // namespace qs::invariants
