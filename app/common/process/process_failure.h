// How a process of a program has failed.
#pragma once

#include <string>

namespace qs::process {

struct ProcessFailure {
    std::string program;  ///< The name by which the program was started.
    int code = 0;         ///< The exit code, or the number of the signal.
    bool wasKilled = false;
    bool isBackground = false;    ///< The program has started this process in turn.
    bool followsSigterm = false;  ///< The process had been asked to exit.
    std::size_t instance = 0;     ///< 0 unless the program has numbered instances.

    /// Returns a sentence without a period, such as "the program python3 exited with code 1".
    std::string describe() const;
};

}  // namespace qs::process
