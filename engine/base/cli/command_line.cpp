#include "engine/base/cli/command_line.h"

#include <fmt/ranges.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstring>
#include <filesystem>
#include <iostream>

#include "engine/base/cli/spelling.h"
#include "engine/base/format.h"
#include "engine/base/parse_integer.h"
#include "engine/base/printable.h"

namespace qs::cli {

namespace {

struct InvalidValue : CLI::ValidationError {
    InvalidValue(std::string name, const std::string& problem) : ValidationError(problem), option(std::move(name)) {}
    std::string option;
};

/// A single dash is a word, which stands for the standard input or output.
bool isOptionName(const std::string& argument) {
    return argument.size() > 1 && argument.front() == '-';
}

std::string withoutValue(const std::string& option) {
    return option.substr(0, option.find('='));
}

std::vector<std::string> namesOf(const std::vector<Command>& commands) {
    std::vector<std::string> out;
    std::ranges::transform(commands, std::back_inserter(out), &Command::name);
    return out;
}

/// If no option resembles the whole name, tries its parts, so that "server-port" leads to "servers".
std::optional<std::string> similarOption(const std::string& typed, const std::vector<std::string>& names) {
    std::optional<std::string> whole = similarWord(typed, names);
    const std::size_t dash = typed.rfind('-');
    if (whole || dash == std::string::npos) return whole;

    const std::optional<std::string> first = similarWord(typed.substr(0, dash), names);
    return first ? first : similarWord(typed.substr(dash + 1), names);
}

/// Returns the only visible option or argument that has `word` as its name or in its help, or null.
const CLI::Option* describedBy(const std::string& word, const CLI::App& command) {
    const auto found = command.get_options([&word](const CLI::Option* option) {
        // The default value does not say what the option is.
        const std::string& help = option->get_description();
        const std::string subject = " " + CLI::detail::to_lower(help.substr(0, help.find("(default"))) + " ";
        const bool isMentioned = subject.contains(" " + word + " ") || subject.starts_with(" " + word + ",");
        return !option->get_group().empty() && (option->check_lname(word) || isMentioned);
    });
    return found.size() == 1 ? found.front() : nullptr;
}

}  // namespace

// --- Values --------------------------------------------------------------------------------------------------------

OptionValue anyText(std::string& out) {
    return {[&out](const std::string& text) { return out = text, true; }};
}

OptionValue fileName(std::string& out) {
    const auto store = [&out](const std::string& text) {
        out = text;
        return !text.empty();
    };
    return {store, "a file name"};
}

OptionValue appendedTo(std::vector<std::string>& out) {
    const auto append = [&out](const std::string& text) {
        out.push_back(text);
        return true;
    };
    return {append};
}

OptionValue oneOf(std::string& out, const std::vector<std::string>& choices) {
    return {[&out, choices](const std::string& text) { return std::ranges::contains(choices, out = text); },
            fmt::format("{}", fmt::join(choices, " or "))};
}

OptionValue integer(std::function<void(std::uint64_t)> store, std::uint64_t min, std::uint64_t max) {
    const auto parse = [store = std::move(store), min, max](const std::string& text) {
        const auto value = parseInteger<std::uint64_t>(text);
        if (!value || *value < min || *value > max) return false;
        store(*value);
        return true;
    };
    return {parse, fmt::format("an integer from {} to {}", min, max)};
}

// --- Option --------------------------------------------------------------------------------------------------------

Option Option::required() const {
    return Option(m_option->required());
}

Option Option::group(const char* name) const {
    return Option(m_option->group(name));
}

Option Option::repeatable() const {
    return Option(m_option->take_all());
}

Option Option::variadic() const {
    return Option(m_option->expected(0, -1)->allow_extra_args()->take_all());
}

Option Option::valueOptional() const {
    return Option(m_option->expected(0, 1));
}

Option Option::needs(Option other) const {
    return Option(m_option->needs(other.m_option));
}

Option Option::excludes(Option other) const {
    return Option(m_option->excludes(other.m_option));
}

// --- Command -------------------------------------------------------------------------------------------------------

Command Command::addCommand(const char* name, const char* description, const std::string& footer,
                            const char* group) const {
    const Command out(m_app->require_subcommand(0, 1)->add_subcommand(name, description));
    out.m_app->footer(footer)->group(group);
    out.addSwitch("-h,--help", "Show this help and exit");
    return out;
}

Option Command::addOption(const char* name, const char* valueName, const char* help, const OptionValue& value) const {
    const std::string firstName(name, std::strcspn(name, ","));
    const auto storeAll = [app = m_app, firstName, value](const CLI::results_t& results) {
        const CLI::Option& option = *app->get_option(firstName);
        const bool isValueOptional = option.get_expected_min() == 0 && option.get_expected_max() == 1;
        for (const std::string& text : results) {
            // Depending on its version, CLI11 passes one of these texts for a value that is left out.
            const bool isLeftOut = isValueOptional && (text == "true" || text == "{}");
            if (!value.store(isLeftOut ? std::string() : text))
                throw InvalidValue(firstName, fmt::format("expects {}, but got '{}'", value.expected, text));
        }
        return true;
    };
    return Option(m_app->add_option(name, CLI::callback_t(storeAll), help)
                      ->type_name(valueName)
                      ->option_text(*valueName == '\0' ? " " : valueName)
                      ->take_last());
}

// A blank value name prevents CLI11 from listing a flag's constraints in the help text.

Option Command::addFlag(const char* name, const char* help, bool& out) const {
    const auto store = [&out](const std::string& text) { return out = text == "true"; };
    return Option(addOption(name, " ", help, {store, "no value"}).m_option->expected(0));
}

/// Adds a flag that is read with valueOf().
void Command::addSwitch(const char* name, const char* help) const {
    addOption(name, " ", help, {[](const std::string& text) { return text == "true"; }, "no value"})
        .m_option->expected(0);
}

std::string Command::name() const {
    return m_app->get_name();
}

std::vector<Command> Command::visibleCommands() const {
    std::vector<Command> out;
    for (CLI::App* each : m_app->get_subcommands([](CLI::App* app) { return !app->get_group().empty(); }))
        out.push_back(Command(each));
    return out;
}

std::vector<std::string> Command::visibleOptions() const {
    std::vector<std::string> out;
    for (const CLI::Option* each : m_app->get_options())
        if (!each->get_group().empty() && !each->get_lnames().empty()) out.push_back("--" + each->get_lnames().front());
    return out;
}

std::optional<Command> Command::findCommand(const std::string& name) const {
    const auto found = m_app->get_subcommands([&name](CLI::App* app) { return app->get_name() == name; });
    return found.empty() ? std::nullopt : std::optional(Command(found.front()));
}

std::optional<std::string> Command::suggestCommand(const std::string& typed) const {
    std::vector<std::string> ownNames = namesOf(visibleCommands());
    ownNames.emplace_back("help");
    const std::optional<std::string> own = similarWord(typed, ownNames);

    CLI::App* program = m_app;
    while (program->get_parent())
        program = program->get_parent();
    std::vector<Command> all = Command(program).visibleCommands();
    for (std::size_t i = 0; i < all.size(); ++i)
        std::ranges::copy(all[i].visibleCommands(), std::back_inserter(all));
    const std::optional<std::string> other = similarWord(typed, namesOf(all));

    std::vector<std::string> meant;
    if (own) meant.push_back(fullName() + " " + *own);
    if (other && (!own || other == typed)) meant.push_back(std::ranges::find(all, *other, &Command::name)->fullName());
    if (meant.empty()) return std::nullopt;
    return fmt::format("did you mean '{}'?", fmt::join(meant, "' or '"));
}

std::size_t Command::positionalCount() const {
    return static_cast<std::size_t>(std::ranges::count_if(m_app->get_options(), &CLI::Option::get_positional));
}

std::optional<std::size_t> Command::findSurplusWord(const std::vector<std::string>& arguments) const {
    std::size_t wordCount = 0;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
        if (!isOptionName(arguments[i])) {
            if (++wordCount > positionalCount()) return i;
            continue;
        }

        const std::string name = withoutValue(arguments[i]);
        const CLI::Option* option = m_app->get_option_no_throw(name);
        if (!option) return std::nullopt;

        const bool lacksValue = option->get_expected_max() > 0 && name == arguments[i];
        std::error_code error;
        const bool precedesDirectory =
            i + 1 < arguments.size() && std::filesystem::is_directory(arguments[i + 1], error);
        if (lacksValue && (precedesDirectory || option->get_expected_min() > 0)) ++i;
    }
    return std::nullopt;
}

std::string Command::fullName() const {
    CLI::App* parent = m_app->get_parent();
    return parent ? Command(parent).fullName() + " " + name() : name();
}

std::string Command::helpHint() const {
    return fmt::format("see '{} --help'", fullName());
}

Error Command::unknownCommandError(const std::string& typed) const {
    return Error{{}, fmt::format("unknown subcommand '{}'; {}", typed, suggestCommand(typed).value_or(helpHint()))};
}

std::optional<std::string> Command::suggestOption(const std::string& word) const {
    std::vector<std::string> names;
    for (const std::string& option : visibleOptions())
        names.push_back(option.substr(2));
    if (const std::optional<std::string> similar = similarOption(word, names)) return "--" + *similar;

    if (const CLI::Option* own = describedBy(word, *m_app))
        return own->nonpositional() ? own->get_name() : fullName() + " " + own->get_name();

    for (const Command each : visibleCommands()) {
        const CLI::Option* other = describedBy(word, *each.m_app);
        if (other && other->nonpositional()) return each.fullName() + " " + other->get_name();
    }
    return std::nullopt;
}

std::optional<Error> Command::explainUnexpectedArgument() const {
    if (m_app->remaining_size() == 0) return std::nullopt;
    const std::string first = m_app->remaining().front();
    if (!isOptionName(first)) {
        const bool expectsCommand = !visibleCommands().empty() && positionalCount() == 0;
        if (expectsCommand) return unknownCommandError(first);
        return Error{{}, fmt::format("unexpected argument '{}'; {}", first, helpHint())};
    }

    const std::string typed = withoutValue(first);
    const std::optional<std::string> meant = suggestOption(typed.substr(typed.starts_with("--") ? 2 : 1));
    if (!meant) return Error{{}, fmt::format("unknown option '{}'; {}", typed, helpHint())};
    if (typed == *meant) return std::nullopt;
    return Error{{}, fmt::format("unknown option '{}'; did you mean '{}'?", typed, *meant)};
}

std::optional<Command> Command::selectedCommand() const {
    const std::vector<CLI::App*> selected = m_app->get_subcommands();
    return selected.empty() ? std::nullopt : std::optional(Command(selected.front()));
}

std::optional<std::string> Command::valueOf(const char* name) const {
    const CLI::Option* option = m_app->get_option_no_throw(name);
    return option && option->count() > 0 ? std::optional(option->results().back()) : std::nullopt;
}

std::vector<std::string> Command::givenOptions() const {
    std::vector<std::string> out;
    for (const CLI::Option* each : m_app->parse_order())
        out.push_back(each->get_name());
    return out;
}

// --- CommandLine ---------------------------------------------------------------------------------------------------

CommandLine::CommandLine(const char* program, const char* description, const std::string& footer)
    : m_app(std::make_unique<CLI::App>(description, program)) {
    m_app->footer(footer);
    m_app->set_help_flag();  // The built-in flag would hide unknown options, and accept "-headless" as "-h".
    root().addSwitch("-h,--help", "Show this help and exit");
    root().addSwitch("--version", "Show the version and exit");
}

CommandLine::~CommandLine() = default;

Command CommandLine::selected() const {
    Command out = root();
    while (const std::optional<Command> next = out.selectedCommand())
        out = *next;
    return out;
}

Result<std::vector<std::string>> CommandLine::replaceHelpCommand(std::vector<std::string> arguments) const {
    Command command = root();
    std::vector<std::string> path;
    bool asksForHelp = false;
    for (const std::string& argument : arguments) {
        if (command.visibleCommands().empty() || isOptionName(argument)) break;
        if (argument == "help") {
            asksForHelp = true;
            continue;
        }

        const std::optional<Command> next = command.findCommand(argument);
        if (!next && asksForHelp) return command.unknownCommandError(argument);
        if (!next) break;
        command = *next;
        path.push_back(argument);
    }
    if (!asksForHelp) return arguments;

    path.emplace_back("--help");
    return path;
}

Result<std::string> CommandLine::parse(const std::vector<std::string>& arguments,
                                       const std::function<std::string(const std::string&)>& spell) {
    const auto expanded = replaceHelpCommand(arguments);
    QS_TRY(expanded);

    // CLI11 would read this as -h and the unknown option -elp.
    if (std::ranges::find(arguments, "-help") < std::ranges::find(arguments, "--"))
        return Error{{}, "unknown option '-help'; did you mean '--help'?"};

    std::vector<std::string> tokens;
    for (const std::string& argument : *expanded) {
        // Handle an empty value such as "--recording=" here. CLI11 would consume the next argument as the value, and
        // that argument may be the input file.
        const bool hasEmptyValue = argument.starts_with("--") && argument.find('=') == argument.size() - 1;
        tokens.push_back(argument.substr(0, argument.size() - (hasEmptyValue ? 1 : 0)));
        if (hasEmptyValue) tokens.emplace_back();
    }
    std::ranges::reverse(tokens);  // CLI11 expects the arguments in reverse order.
    std::optional<Error> error;
    try {
        m_app->parse(tokens);
    } catch (const InvalidValue& failure) {
        error = Error{{}, spell(failure.option) + ' ' + failure.what()};
    } catch (const CLI::ParseError& failure) {
        error = Error{{}, failure.what()};
    }

    if (error && m_app->remaining_size(true) > 0) {
        for (std::optional<Command> each = root(); each; each = each->selectedCommand())
            if (const auto explained = each->explainUnexpectedArgument()) return *explained;
        return *error;
    }
    for (std::optional<Command> each = root(); each; each = each->selectedCommand())
        if (each->valueOf("--help")) return m_app->help();
    if (root().valueOf("--version")) return root().name() + " " QS_VERSION "\n";
    return error ? Result<std::string>(*error) : std::string();
}

std::optional<int> CommandLine::parseOrReport(int argc, char** argv) {
    const Result<std::string> text = parse({argv + std::min(argc, 1), argv + argc});
    if (text && text->empty()) return std::nullopt;
    if (text) {
        std::cout << *text;
    } else {
        std::cerr << root().name() << ": " << toPrintable(text.error().message()) << "\n";
    }
    return text ? 0 : 2;
}

}  // namespace qs::cli
