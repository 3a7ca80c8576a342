// QS_CHECK asserts an internal invariant and stays enabled in release builds. Do not use it for invalid external data,
// which is reported through Result (result.h), or for protocol safety violations, which engine/invariants reports.
#pragma once

#include <functional>
#include <stdexcept>
#include <string>

namespace qs {

/// Thrown by a failed QS_CHECK after the CheckHook has run. Code that catches it must stop the affected ensemble or
/// server, whose state may be corrupt.
class CheckFailed : public std::logic_error {
public:
    using std::logic_error::logic_error;
};

/// Calls this thread's CheckHook, if any, and throws CheckFailed.
[[noreturn]] void checkFailed(const char* condition, const char* file, int line);

/// Called before CheckFailed is thrown on the thread that installed the hook. The hook is removed when it is called, so
/// it runs at most once. Its return value is appended to the exception message. The GUI uses it to save the simulator's
/// seed and commands.
using CheckHook = std::function<std::string(const std::string& message)>;
/// Sets the hook of the calling thread.
void setCheckHook(CheckHook hook);

}  // namespace qs

#define QS_CHECK(condition)                                                  \
    do {                                                                     \
        if (!(condition)) ::qs::checkFailed(#condition, __FILE__, __LINE__); \
    } while (false)
