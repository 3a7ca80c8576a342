#include "app/cli/settings_input.h"

#include <unistd.h>

#include <string>

#include "app/common/strings/to_qstring.h"
#include "engine/base/io/read_file.h"

namespace qs::cli {

namespace {

/// Reads one byte at a time, because a buffer would consume what follows the empty line.
Result<std::string> readInputToEmptyLine() {
    std::string out;
    for (char byte = 0; ::read(STDIN_FILENO, &byte, 1) == 1;) {
        out += byte;
        if (out == "\n" || out.ends_with("\n\n")) break;
        if (out.size() > io::MaxConfigBytes)
            return Error{"standard input", "expected an empty line after the settings"};
    }
    return out;
}

}  // namespace

Result<void> readSettingsFromInput(QStringList& settings, SettingsEnd end) {
    if (settings.removeAll(u"-") == 0) return {};

    const auto text =
        end == SettingsEnd::EmptyLine ? readInputToEmptyLine() : io::readStandardInput(io::MaxConfigBytes);
    QS_TRY(text);

    const qsizetype given = settings.size();
    for (const QString& line : toQString(*text).split(u'\n'))
        if (!line.trimmed().isEmpty() && !line.trimmed().startsWith(u'#')) settings << line.trimmed();

    if (settings.size() == given) return Error{"standard input", "expected KEY=VALUE, found no settings"};
    return {};
}

}  // namespace qs::cli
