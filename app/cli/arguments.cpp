#include "app/cli/arguments.h"

#include <QFileInfo>
#include <QStandardPaths>

#include "app/cli/scenario_argument.h"
#include "app/cli/usage.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* ProgramDescription =
    "Runs and visualizes a ZooKeeper-compatible ensemble on this machine.\n"
    "Without a subcommand, it opens the window.";

constexpr const char* ProgramHelp =
    "Examples:\n"
    "  quorumscope --servers 5\n"
    "  quorumscope cluster create demo --start\n"
    "  quorumscope fault-test -- ./my-program\n"
    "  quorumscope run test.scenario -- ./my-program\n"
    "  quorumscope help cluster create";

std::vector<std::string> toStdStrings(const QStringList& words) {
    std::vector<std::string> out;
    for (const QString& word : words)
        out.push_back(word.toStdString());
    return out;
}

bool mayPrecedeSubcommand(const std::string& option) {
    return option == "--theme" || option == "--language";
}

/// Removes the options that precede the subcommand, with their values.
QStringList takeEarlyOptions(QStringList& arguments) {
    QStringList out;
    while (!arguments.isEmpty() && mayPrecedeSubcommand(arguments.first().section(u'=', 0, 0).toStdString())) {
        out << arguments.takeFirst();
        if (!out.last().contains(u'=') && !arguments.isEmpty()) out << arguments.takeFirst();
    }
    return out;
}

/// Whatever opens a window also takes the name of a cluster.
decltype(Invocation::options) openClusterOr(const QString& name, decltype(Invocation::options) otherwise) {
    if (!isUnknownWord(name) || !cluster::Cluster::names().contains(name)) return otherwise;

    return ClusterOptions{.action = OpenCluster{}, .name = name};
}

/// The program under test, whose arguments must not be parsed as ours.
struct TrailingProgram {
    QStringList words;
    bool lacksSeparator = false;  ///< The user has left out the "--" before it.
};

class ArgumentParser {
public:
    ParsedArguments parse(QStringList arguments);

private:
    TrailingProgram takeProgram(QStringList& arguments) const;
    QString explainMissingSeparator(QStringList ours, QStringList program) const;
    void checkFirstWord() const;
    void checkEarlyOptions(Command subcommand) const;
    decltype(Invocation::options) finish(const QStringList& program) const;
    std::string complete(const QStringList& words) const;

    CommandLine m_line{"quorumscope", ProgramDescription, std::string(ProgramHelp) + ExitCodesHelp};
    const Command m_root = m_line.root();
    DisplayOptions m_display;
    QString m_junitReportPath;

    // The help lists the subcommands in this order.
    WindowParser m_window{m_root, m_display};
    ClusterParser m_cluster{m_root, m_display};
    ZnodeParser m_znode{m_root};
    HistoryParser m_history{m_root, m_display};
    RunParser m_run{m_root, m_junitReportPath};
    FaultTestParser m_faultTest{m_root, m_display, m_junitReportPath};
    ExportParser m_export{m_root, m_display};
    ConnectParser m_connect{m_root, m_display};
    CompareParser m_compare{m_root, m_display};
    const std::vector<Subcommand> m_engineCommands{addFuzzCommand(m_root), addModelCheckCommand(m_root),
                                                   addListCommand(m_root)};
};

ParsedArguments ArgumentParser::parse(QStringList arguments) try {
    if (arguments.value(0) == u"--complete") return TextRequested{complete(arguments.mid(1))};

    const QStringList earlyOptions = takeEarlyOptions(arguments);
    const TrailingProgram program = takeProgram(arguments);
    m_cluster.takeScenarioCommand(arguments);
    arguments = earlyOptions + arguments;

    const Result<std::string> text =
        m_line.parse(toStdStrings(arguments), std::bind_front(&FaultTestParser::spellOption, &m_faultTest));
    if (text && !text->empty()) return TextRequested{*text};

    checkFirstWord();
    if (program.lacksSeparator && !m_run.isFast()) throw UsageError{explainMissingSeparator(arguments, program.words)};
    if (!text) throw UsageError{toQString(text.error().message())};
    return Invocation{finish(program.words), m_display, m_junitReportPath};
} catch (const UsageError& error) {
    const Command selected = m_line.selected();
    const std::optional<std::string> report = isGiven(selected, "--help") ? std::nullopt : selected.valueOf("--junit");
    return BadArguments{error.message, toQString(report.value_or(""))};
}

/// Removes the program from the arguments of `run` and `fault-test`.
TrailingProgram ArgumentParser::takeProgram(QStringList& arguments) const {
    const std::optional<Command> command = m_root.findCommand(arguments.value(0).toStdString());
    if (command != m_run.command() && command != m_faultTest.command()) return {};

    if (const qsizetype separator = arguments.indexOf(u"--"); separator > 0) {
        const QStringList words = arguments.mid(separator + 1);
        requireThat(!words.isEmpty(), u"expected a program after --"_s);
        arguments.resize(separator);
        return {.words = words};
    }

    const std::optional<std::size_t> surplus = command->findSurplusWord(toStdStrings(arguments.mid(1)));
    if (!surplus) return {};

    const qsizetype start = static_cast<qsizetype>(*surplus) + 1;
    const QStringList words = arguments.mid(start);
    if (words.first().endsWith(u".scenario")) return {};  // A second scenario is no program.

    arguments.resize(start);
    return {.words = words, .lacksSeparator = true};
}

QString ArgumentParser::explainMissingSeparator(QStringList ours, QStringList program) const {
    // In `run python3 app.py`, the word that was taken for the scenario is the program.
    const QString file = toQString(m_run.command().valueOf("FILE").value_or(""));
    const bool isProgram =
        !QStandardPaths::findExecutable(file.contains(u'/') ? QFileInfo(file).absoluteFilePath() : file).isEmpty();
    const bool lacksScenario =
        isProgram && !file.endsWith(u".scenario") && resolveScenario(file) == file && file == ours.last();
    if (lacksScenario) program.prepend(std::exchange(ours.last(), u"SCENARIO"_s));

    const QString missing = lacksScenario ? u"a scenario and --"_s : u"--"_s;
    return u"expected %1 before the program; run: quorumscope %2"_s.arg(
        missing, shellCommand(ours + QStringList{u"--"_s} + program));
}

/// A misspelled subcommand is parsed as the file that the window should open.
void ArgumentParser::checkFirstWord() const {
    const std::string word = m_root.valueOf("FILE").value_or("");
    const QString path = resolveScenario(toQString(word));
    if (!isUnknownWord(path) || cluster::Cluster::names().contains(path)) return;

    if (m_root.findCommand(word)) return;  // The word follows "--", so it is a file name.

    if (const std::optional<std::string> hint = m_root.suggestCommand(word))
        throw UsageError{toQString("'" + word + "' is neither a file nor a subcommand; " + *hint)};
}

void ArgumentParser::checkEarlyOptions(Command subcommand) const {
    for (const std::string& early : m_root.givenOptions()) {
        requireThat(mayPrecedeSubcommand(early),
                    u"%1 cannot precede the subcommand '%2'"_s.arg(toQString(early), toQString(subcommand.name())));
    }
}

decltype(Invocation::options) ArgumentParser::finish(const QStringList& program) const {
    const std::optional<Command> selected = m_root.selectedCommand();
    if (!selected) {
        const WindowOptions window = m_window.finish();
        return openClusterOr(window.path, window);
    }
    checkEarlyOptions(*selected);

    if (selected == m_cluster.command()) return m_cluster.finish();
    if (selected == m_znode.command()) return m_znode.finish();
    if (selected == m_history.command()) return m_history.finish();
    if (selected == m_run.command() && m_run.isFast()) return m_run.finishFast(program);
    if (selected == m_run.command()) return m_run.finish(program);
    if (selected == m_faultTest.command()) return m_faultTest.finish(program);
    if (selected == m_export.command()) return m_export.finish();
    if (selected == m_connect.command()) {
        const ConnectOptions connection = m_connect.finish();
        return openClusterOr(connection.connectString, connection);
    }
    if (selected == m_compare.command()) return m_compare.finish();
    return std::ranges::find(m_engineCommands, *selected, &Subcommand::command)->action;
}

/// Returns nothing where a file name is expected, which the shell then completes itself.
std::string ArgumentParser::complete(const QStringList& words) const {
    const QString partial = words.value(words.size() - 1);
    const QString previous = words.value(words.size() - 2);
    Command command = m_root;
    for (const QString& word : words.mid(0, words.size() - 1))
        command = command.findCommand(word.toStdString()).value_or(command);

    const bool isHelp = words.value(0) == u"help";
    const bool isFirstArgument = !isHelp && previous.toStdString() == command.name();
    const bool takesCluster = m_cluster.takesCluster(command) || m_znode.takesCluster(command) ||
                              m_history.takesCluster(command) || command == m_export.command();

    QStringList out;
    if (partial.startsWith(u'-')) {
        out = toStringList(command.visibleOptions());
    } else if ((isFirstArgument && takesCluster) || previous == u"--cluster") {
        out = cluster::Cluster::names();
    } else if (isFirstArgument && command == m_root.findCommand("list")) {
        out = {u"scenarios"_s, u"checks"_s};
    } else if (!previous.startsWith(u'-')) {
        for (const Command each : command.visibleCommands())
            out << toQString(each.name());
        if (words.size() == 1) out << u"help"_s;
    }

    out.removeIf([&](const QString& word) { return !word.startsWith(partial); });
    return (out << QString()).join(u'\n').toStdString();
}

}  // namespace

ParsedArguments parseArguments(const QStringList& arguments) {
    return ArgumentParser().parse(arguments.mid(1));
}

}  // namespace qs::cli
