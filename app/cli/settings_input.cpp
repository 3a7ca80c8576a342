#include "app/cli/settings_input.h"

#include <unistd.h>

#include <string>

#include "app/common/strings/to_qstring.h"
#include "engine/base/io/read_file.h"
#include "engine/base/text_decoder.h"

namespace qs::cli {

namespace {

/// Reads one byte at a time, because a buffer would consume what follows the empty line.
Result<std::string> readInputToEmptyLine() {
    std::string out;
    TextDecoder decoder;
    std::string text = "\n";  // The first line can be the empty one.
    for (char byte = 0; ::read(STDIN_FILENO, &byte, 1) == 1;) {
        out += byte;
        const std::size_t last = text.size() - 1;
        text += decoder.decode({&byte, 1});
        if (std::string_view(text).substr(last).contains("\n\n")) {
            // The reader of the commands would get UTF-16 without its mark, or miss the byte after a carriage return.
            if (byte == '\n' && !out.contains('\0')) break;
            return Error{"standard input", "settings and commands must be UTF-8 with LF or CRLF line endings"};
        }
        if (out.size() > io::MaxConfigBytes)
            return Error{"standard input", "expected an empty line after the settings"};
    }
    return out;
}

}  // namespace

Result<void> readSettingsFromInput(QStringList& settings, SettingsEnd end) {
    if (settings.removeAll(u"-") == 0) return {};

    const auto bytes =
        end == SettingsEnd::EmptyLine ? readInputToEmptyLine() : io::readStandardInput(io::MaxConfigBytes);
    QS_TRY(bytes);
    const auto text = decodeText(*bytes, "standard input");
    QS_TRY(text);

    const qsizetype given = settings.size();
    for (const QString& line : toQString(*text).split(u'\n'))
        if (!line.trimmed().isEmpty() && !line.trimmed().startsWith(u'#')) settings << line.trimmed();

    if (settings.size() == given) return Error{"standard input", "expected KEY=VALUE, found no settings"};
    return {};
}

}  // namespace qs::cli
