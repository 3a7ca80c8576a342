// Fuzzes the parser for commands from the console or standard input. A command must either be rejected with a column
// number or round-trip.
#include "engine/trace/command/command.h"
#include "tests/fuzz/target.h"

using namespace qs;

void fuzz::run(std::string_view text) {
    const auto parsed = command::parse(text);
    if (!parsed) {
        QS_CHECK(parsed.error().location.english.starts_with("column ") && !parsed.error().text.empty());
        return;
    }
    const auto again = command::parse(command::format(*parsed));
    QS_CHECK(again.ok() && *again == *parsed);
}
