#include "engine/simulation/cli/subcommand.h"

#include <iostream>

#include "engine/base/check.h"
#include "engine/base/printable.h"

namespace qs::cli {

int runAction(std::string_view program, const Action& action) {
    try {
        const PrintableStreamFilter output(std::cout);
        const Result<int> exitCode = action();
        if (exitCode) return *exitCode;
        std::cerr << program << ": " << toPrintable(exitCode.error().message()) << "\n";
        return ExitBadInput;
    } catch (const CheckFailed& failed) {
        std::cerr << program << ": " << toPrintableLines(failed.what()) << "\n";
        return ExitViolation;
    } catch (const std::bad_alloc&) {
        std::cerr << program << ": out of memory\n";
        return ExitBadInput;
    }
}

}  // namespace qs::cli
