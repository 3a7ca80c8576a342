// Splits a line of command or scenario text into words with their columns. A word may stand in quotes, with the escapes
// \" \\ \n \t \xHH.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"

namespace qs::command {

struct Token {
    std::string text;
    int column = 1;  ///< position of the first byte in the line, from 1
    bool quoted = false;
};

/// Splits `line` into words. `comments`: a word that begins with # starts a comment. Errors: an unterminated quote or
/// an unknown escape; the error's place is "column N".
Result<std::vector<Token>> tokenize(std::string_view line, bool comments = false);

/// Returns `text` in a form that tokenize() reads as one word. Quotes it if it is empty, begins with -, or holds a
/// space, a quote, a backslash, # or a byte that is not printable ASCII.
std::string quoteIfNeeded(std::string_view text);
/// Returns `text` in quotes, with escapes.
std::string quote(std::string_view text);

/// Value of a hexadecimal digit; -1: it is none.
int hexDigit(char c);

/// An error whose place is "column N".
Error errorAt(int column, Text text);

}  // namespace qs::command
