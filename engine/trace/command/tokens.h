// Splits a line of a command or scenario into tokens. A token may be quoted and may then contain the escapes \" \\ \n
// \t \xHH.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"

namespace qs::command {

struct Token {
    std::string text;
    int column = 1;  ///< The 1-based position of the token's first byte in the line.
    bool quoted = false;
};

/// Splits `line` into tokens. If `allowComments` is true, a token that starts with # begins a comment. Fails with the
/// location "column N" on an unterminated quote or an unknown escape.
Result<std::vector<Token>> tokenize(std::string_view line, bool allowComments = false);

/// Returns `text` in a form that tokenize() reads as one token. Quotes it if it is empty, starts with -, or contains a
/// space, a quote, a backslash, # or a byte that is not printable ASCII.
std::string quoteIfNeeded(std::string_view text);
/// Returns `text` in quotes, with escapes.
std::string quote(std::string_view text);

/// Returns an error with the location "column N".
Error errorAtColumn(int column, Text text);

}  // namespace qs::command
