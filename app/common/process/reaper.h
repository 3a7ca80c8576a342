// A small process between a run and its program. It adopts the processes that the program leaves in the background, so
// that they can be found and their exit codes are known. It exits after the last of them.
#pragma once

#include <string_view>

namespace qs::process {

/// The command line of the reaper is: quorumscope --reap DESCRIPTOR PROGRAM [ARGUMENT...]
inline constexpr std::string_view ReaperOption = "--reap";

/// The reaper writes these to its descriptor. The first says whether the program has started, and the others are the
/// exits of its first process and of the adopted ones.
struct ReaperReport {
    int pid = 0;
    int status = 0;  ///< In the first report, 0 or an errno value. In the others, the status from waitpid().
};

/// `program` ends with a null pointer.
int runReaper(int descriptor, char** program);

}  // namespace qs::process
