#include "app/process/process_failure.h"

#include "engine/base/format.h"

namespace qs::process {

std::string ProcessFailure::describe() const {
    const char* subject = isBackground ? "a background process of the program" : "the program";
    const char* verb = wasKilled ? "was killed by signal" : "exited with code";
    return fmt::format("{} {} {} {}{}", subject, program, verb, code, followsSigterm ? " after SIGTERM" : "");
}

}  // namespace qs::process
