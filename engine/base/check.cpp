#include "engine/base/check.h"

#include <utility>

#include "engine/base/format.h"

namespace qs {

namespace {
thread_local CheckHook checkHook;
}  // namespace

void setCheckHook(CheckHook hook) {
    checkHook = std::move(hook);
}

void checkFailed(const char* condition, const char* file, int line) {
    std::string message = fmt::format("internal check failed: {} at {}:{}", condition, file, line);
    if (checkHook) {
        // The hook is cleared before it runs, so a check that fails inside the hook cannot cause recursion.
        const CheckHook hook = std::exchange(checkHook, nullptr);
        const std::string details = hook(message);
        if (!details.empty()) message += "; " + details;
    }
    throw CheckFailed(message);
}

}  // namespace qs
