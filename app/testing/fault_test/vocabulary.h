// Tells the constant parts of a program's paths, data or output from the variable ones. A word is constant if it occurs
// in every fault-free run, unless it is demonstrably a time, a zxid, a session ID or a sequence number.
#pragma once

#include <QSet>
#include <QString>
#include <functional>

#include "app/testing/test_run/program_history.h"

namespace qs::testing {

/// How much of a variable text its pattern keeps, from most to least.
enum class Precision : std::uint8_t {
    Types,   ///< Each variable word becomes the wildcard of its type.
    Words,   ///< Variable numbers may also contain letters.
    Values,  ///< A value with a variable word becomes <value>.
    Text,    ///< The whole text becomes <text>.
};
inline constexpr std::array AllPrecisions{Precision::Types, Precision::Words, Precision::Values, Precision::Text};

class Vocabulary {
public:
    /// The words that are variable even if all runs agree, in addition to those named above.
    struct Rules {
        bool hostNameVaries = false;
        bool durationsVary = false;
        /// Also in their short form, which cannot be told from other small numbers.
        bool sequenceNumbersVary = false;
    };
    using TextsOfRun = std::function<std::vector<std::string>(const ProgramHistory&)>;

    Vocabulary(const std::vector<ProgramHistory>& runs, const TextsOfRun& textsOf, const Rules& rules);

    /// Returns a ValuePattern that matches `bytes`.
    std::string patternOf(const std::string& bytes, Precision precision) const;
    /// Returns a ValuePattern with only * and #, which is the same for all paths that have the same role in a program.
    std::string roleOf(const std::string& path) const;

private:
    QSet<QString> m_constantWords;
};

/// Returns a ValuePattern in which the words that look variable are wildcards: UUIDs, times, addresses, long numbers
/// and hexadecimal IDs. This needs no other run to compare with.
std::string guessPattern(const std::string& bytes);

}  // namespace qs::testing
