// Parses the command line of every program, with CLI11. That library compiles slowly, and Debian 12's version has no
// precompiled form, so no other file includes it.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"

namespace CLI {  // NOLINT(readability-identifier-naming)
class App;
class Option;
}  // namespace CLI

namespace qs::cli {

/// Parses and stores the value of an option.
struct OptionValue {
    std::function<bool(const std::string&)> store;  ///< Returns false if the value is invalid.
    std::string expected = {};                      ///< Describes the valid values in the error message.
};

OptionValue anyText(std::string& out);
OptionValue fileName(std::string& out);
OptionValue appendedTo(std::vector<std::string>& out);
OptionValue oneOf(std::string& out, const std::vector<std::string>& choices);
/// Accepts decimal numbers from `min` to `max`. CLI11's own conversion would read "010" as octal.
OptionValue integer(std::function<void(std::uint64_t)> store, std::uint64_t min, std::uint64_t max);
template <class Number>
OptionValue integer(Number& out, std::uint64_t min = 0, std::uint64_t max = std::numeric_limits<Number>::max()) {
    return integer([&out](std::uint64_t value) { out = static_cast<Number>(value); }, min, max);
}

/// A handle to an option or a positional argument. By default, it is optional and its last value counts.
class Option {
public:
    Option required() const;
    /// Lists the option under this heading in the help. An empty name hides it.
    Option group(const char* name) const;
    /// Stores the value of every occurrence.
    Option repeatable() const;
    /// Makes a positional argument take all remaining arguments.
    Option variadic() const;
    /// If the value is left out, an empty string is stored.
    Option valueOptional() const;
    Option needs(Option other) const;
    Option excludes(Option other) const;

private:
    friend class Command;
    explicit Option(CLI::Option* option) : m_option(option) {}

    CLI::Option* m_option;
};

/// A handle to a program or one of its subcommands. It is valid as long as its CommandLine.
class Command {
public:
    /// `footer` ends the help. `group` is the heading in the parent's help, and an empty one hides the subcommand.
    Command addCommand(const char* name, const char* description, const std::string& footer = {},
                       const char* group = "Subcommands") const;
    /// `name` is "--option", "-o,--option", or a word for a positional argument. `valueName` stands for the value in
    /// the help.
    Option addOption(const char* name, const char* valueName, const char* help, const OptionValue& value) const;
    Option addFlag(const char* name, const char* help, bool& out) const;

    std::string name() const;
    /// Returns the subcommands that the help lists.
    std::vector<Command> visibleCommands() const;
    /// Returns the first long name of each option that the help lists, such as "--seed".
    std::vector<std::string> visibleOptions() const;
    /// Returns the direct subcommand with this name, or nullopt if there is none.
    std::optional<Command> findCommand(const std::string& name) const;
    /// Returns "did you mean ...?" with the subcommand that `typed` resembles, which may belong to another command of
    /// the program. Returns nullopt if there is none.
    std::optional<std::string> suggestCommand(const std::string& typed) const;
    /// `arguments` are those after the command's name. Returns the index of the first word for which no positional
    /// argument is left. Returns nullopt if there is none, or if an unknown option precedes it. An optional value must
    /// be a directory.
    std::optional<std::size_t> findSurplusWord(const std::vector<std::string>& arguments) const;

    // The following describe the parsed arguments, also after an error.

    /// Returns the direct subcommand in the arguments, or nullopt if there is none.
    std::optional<Command> selectedCommand() const;
    /// Returns the last value of the option, or nullopt if it was not given or does not exist.
    std::optional<std::string> valueOf(const char* name) const;
    /// Returns the names of the given options, in order.
    std::vector<std::string> givenOptions() const;

    auto operator<=>(const Command&) const = default;

private:
    friend class CommandLine;
    explicit Command(CLI::App* app) : m_app(app) {}
    void addSwitch(const char* name, const char* help) const;
    /// Returns the words that run this command, such as "quorumscope cluster stop".
    std::string fullName() const;
    std::size_t positionalCount() const;
    Error unknownCommandError(const std::string& typed) const;
    /// Returns the option or argument that `word` may mean, also one of a subcommand, or nullopt.
    std::optional<std::string> suggestOption(const std::string& word) const;
    /// Returns a better error than CLI11's for the first argument that this command did not expect, if there is one.
    std::optional<Error> explainUnexpectedArgument() const;
    std::string helpHint() const;

    CLI::App* m_app;
};

/// The command line of a program. It has --version, and each command has --help. Wherever a subcommand is expected,
/// "help COMMAND..." means "COMMAND... --help".
class CommandLine {
public:
    CommandLine(const char* program, const char* description, const std::string& footer = {});
    ~CommandLine();

    Command root() const { return Command(m_app.get()); }
    /// Returns the innermost command in the parsed arguments.
    Command selected() const;

    /// Parses the arguments that follow the program's name. Returns the text to print for --help or --version, or an
    /// empty string if the program should run. Those two options take precedence over invalid values, but not over
    /// unknown options. An error is a single line, and suggests the correct spelling of a subcommand or an option.
    /// If a value is invalid, `spell` returns the name by which the error calls its option.
    Result<std::string> parse(const std::vector<std::string>& arguments,
                              const std::function<std::string(const std::string&)>& spell = std::identity());
    /// Like parse(), but prints the text or the error. Returns the exit code, which is 2 for an error, or nullopt if
    /// the program should run.
    std::optional<int> parseOrReport(int argc, char** argv);

private:
    Result<std::vector<std::string>> replaceHelpCommand(std::vector<std::string> arguments) const;

    std::unique_ptr<CLI::App> m_app;
};

}  // namespace qs::cli
