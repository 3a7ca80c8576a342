// Tells users of an old command-line spelling which spelling replaced it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace qs {

/// Returns a message that names the current spelling of the first renamed option or subcommand among `arguments`, or
/// `otherwise` if there is none. `arguments` are those that the parser did not recognize.
std::string renamedArgumentError(const std::vector<std::string>& arguments, std::string_view otherwise);

}  // namespace qs
