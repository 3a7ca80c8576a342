#include "app/common/process/process_failure.h"

#include "engine/base/format.h"

namespace qs::process {

std::string ProcessFailure::describe() const {
    std::string subject = "the program";
    if (instance != 0) subject = fmt::format("instance {} of {}", instance, subject);
    if (isBackground) subject = "a background process of " + subject;

    const char* verb = wasKilled ? "was killed by signal" : "exited with code";
    return fmt::format("{} {} {} {}{}", subject, program, verb, code, followsSigterm ? " after SIGTERM" : "");
}

}  // namespace qs::process
