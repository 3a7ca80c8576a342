#include "app/cli/display_options.h"

#include "app/cli/option_values.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

Option addThemeOption(Command command, DisplayOptions& out) {
    return command.addOption("--theme", "THEME", "light or dark", oneOf(out.theme, {u"light"_s, u"dark"_s}));
}

Option addLanguageOption(Command command, DisplayOptions& out) {
    return command.addOption("--language", "LANGUAGE", "en or zh_CN", oneOf(out.language, {u"en"_s, u"zh_CN"_s}));
}

}  // namespace qs::cli
