// Decides whether the history of a register is linearizable: searches for an order of its operations that respects real
// time and explains every result. The search does not use zxids, so it is a second opinion on the check S-01
// (verification.md 4d). Each register is judged alone, because linearizability is local. Source: J. Wing, C. Gong,
// "Testing and verifying concurrent objects", 1993; G. Lowe, "Testing for linearizability", 2017 (remembers the states
// already tried), as in Porcupine.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "engine/base/virtual_time.h"

namespace qs::check {

/// One operation on a register. A register behaves like a znode: it may be missing, and its version is 0 when created
/// and grows by 1 with each set.
struct RegisterOp {
    enum class Kind : std::uint8_t { Create, Set, Delete, Read };
    enum class Result : std::uint8_t { Ok, Exists, Missing, BadVersion, Unknown };
    Kind kind = Kind::Read;
    Result result = Result::Ok;
    std::string value;          ///< Create, Set: value written; Read: value found
    std::int32_t version = -1;  ///< Set, Delete: expected version, -1: any; Read: version found, -1: unknown
    VirtualTime invoked;
    /// Time of the result. Ignored if the result is Unknown: such an operation takes effect at any time after
    /// `invoked`, or never.
    VirtualTime returned = VirtualTime::never();
};

enum class Linearizability : std::uint8_t { Holds, Violated, Undecided };

struct SearchBudget {
    std::uint64_t steps = 200'000;  ///< maximum number of steps; a longer search gives Undecided
    std::size_t concurrent = 200;   ///< maximum number of operations open at once; a history with more gives Undecided
};

/// Judges the operations on one register, given in any order. Two operations are concurrent even if one returns at the
/// instant when the other is invoked.
Linearizability checkRegister(const std::vector<RegisterOp>& ops, const SearchBudget& budget = {});

/// The histories of many registers, by name.
class RegisterHistory {
public:
    void add(const std::string& name, RegisterOp op) { m_ops[name].push_back(std::move(op)); }
    struct Verdict {
        std::uint64_t checked = 0;
        std::uint64_t undecided = 0;
        std::string firstViolated;  ///< name of the first register whose history is not linearizable; empty: none
    };
    Verdict verify(const SearchBudget& budget = {}) const;

private:
    std::map<std::string, std::vector<RegisterOp>> m_ops;
};

}  // namespace qs::check
