// Fuzzes the parser of commands, as typed into the console or standard input. A command is rejected with a column, or
// survives formatting and parsing again.
#include "engine/trace/command/command.h"
#include "tests/fuzz/target.h"

using namespace qs;

void fuzz::run(std::string_view text) {
    const auto parsed = command::parse(text);
    if (!parsed) {
        QS_CHECK(parsed.error().place.english.starts_with("column ") && !parsed.error().text.empty());
        return;
    }
    const auto again = command::parse(command::format(*parsed));
    QS_CHECK(again.ok() && *again == *parsed);
}
