// QS_CHECK: an assertion about our own code, which release builds check too. Bad outside data is never a QS_CHECK
// but a Result (result.h), and a broken safety property of the protocol is reported by engine/invariants.
#pragma once

#include <functional>
#include <stdexcept>
#include <string>

namespace qs {

/// Exception of a failed QS_CHECK, thrown after the CheckHook ran. Code that catches it must end the ensemble or server
/// in which the check failed, because the state there may be broken.
class CheckFailed : public std::logic_error {
public:
    using std::logic_error::logic_error;
};

/// Passes the failed condition to the CheckHook of this thread, if there is one, and throws CheckFailed.
[[noreturn]] void checkFailed(const char* condition, const char* file, int line);

/// Function called when a check fails on the thread that set it, before CheckFailed is thrown. It runs only once,
/// because the call removes it. The program quorumscope uses it to save the seed and the commands of a Lab. The text
/// returned is appended to the exception's message.
using CheckHook = std::function<std::string(const std::string& message)>;
/// Sets the hook of the calling thread.
void setCheckHook(CheckHook hook);

}  // namespace qs

#define QS_CHECK(condition)                                                  \
    do {                                                                     \
        if (!(condition)) ::qs::checkFailed(#condition, __FILE__, __LINE__); \
    } while (false)
