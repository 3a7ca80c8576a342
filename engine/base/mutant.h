// Mutants: deliberate defects of the engine, which prove that each check can fail. QS_MUTANT(Name) is the constant
// false in every shipped library. In quorumscope-sim-mutants (the CMake preset "mutants"), it returns whether the
// mutant Name was selected on the command line.
#pragma once

#include <string_view>
#include <vector>

namespace qs {

struct Mutant {
    std::string_view name;
    std::string_view description;  ///< the defect in one phrase
    std::string_view killedBy;     ///< id of the check that must detect it (verification.md 2)
    /// Rows of the tables in verification.md 4, separated by commas: "Z3" is a mutant of the ZAB specification, "R1" a
    /// bug that ZooKeeper had. May be empty.
    std::string_view references = {};
    /// Number of voters with which the mutant behaves like the healthy engine, and why; empty: there is none.
    std::string_view equivalent = {};
};

/// All mutants, in a fixed order. Empty outside the mutant build.
const std::vector<Mutant>& mutants();
/// Makes `name` the only active mutant; an empty name activates none. Returns false, and changes nothing, for an
/// unknown name.
bool activateMutant(std::string_view name);
bool mutantActive(std::string_view name);

}  // namespace qs

#ifdef QS_MUTANTS
#define QS_MUTANT(name) ::qs::mutantActive(#name)
#else
#define QS_MUTANT(name) false
#endif
