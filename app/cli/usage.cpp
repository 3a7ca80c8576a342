#include "app/cli/usage.h"

#include <filesystem>

#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

bool isGiven(Command command, const char* option) {
    return command.valueOf(option).has_value();
}

void requireThat(bool condition, const QString& message) {
    if (!condition) throw UsageError{message};
}

Command requireSubcommand(Command command) {
    if (const std::optional<Command> selected = command.selectedCommand()) return *selected;
    throw UsageError{u"expected a subcommand; see 'quorumscope %1 --help'"_s.arg(toQString(command.name()))};
}

void forbid(Command command, std::initializer_list<const char*> options, const QString& context) {
    for (const char* option : options)
        requireThat(!isGiven(command, option), u"%1 cannot be used with %2"_s.arg(QLatin1String(option), context));
}

void forbidOverwriting(Command command, std::initializer_list<const char*> options, const QString& input) {
    for (const char* option : options) {
        const std::optional<std::string> output = command.valueOf(option);
        if (!output) continue;

        std::error_code missing;
        const bool isInput = std::filesystem::equivalent(nativePath(input), nativePath(toQString(*output)), missing);
        requireThat(!isInput, u"%1 would overwrite the input file %2"_s.arg(QLatin1String(option), input));
    }
}

}  // namespace qs::cli
