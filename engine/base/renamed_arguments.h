// Reports renamed command-line options and subcommands, so that users of an old name learn the new one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace qs {

/// Returns a message that gives the new name of the first renamed option or subcommand in `arguments`, or
/// `fallbackMessage` if there is none. `arguments` lists the arguments that the parser did not recognize.
std::string renamedArgumentError(const std::vector<std::string>& arguments, std::string_view fallbackMessage);

}  // namespace qs
