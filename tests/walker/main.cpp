// The walker's command line. It takes random walks, shrinks those that fail, and reports what it has not used.
#include <unistd.h>
#include <QApplication>
#include <QCommandLineParser>
#include <csignal>
#include <print>

#include "app/gui/ui/widgets/file_dialog.h"
#include "tests/walker/starts.h"
#include "tests/walker/walk.h"

namespace qs::walker {

using namespace Qt::StringLiterals;

namespace {

struct Route {
    QString start;
    QList<Step> steps = {};

    QString replayCommand() const {
        const auto quoted = [](QString word) { return u" '%1'"_s.arg(word.replace(u'\'', uR"('\'')"_s)); };
        QString out = QCoreApplication::applicationFilePath() + u" --start"_s + quoted(start);
        for (const Step& step : steps)
            out += quoted(step.text());
        return out;
    }
};

struct Failure {
    Finding finding;
    Route route;  ///< Its last step has failed.
};

void printLine(const QString& line) {
    std::println("{}", line.toStdString());
    std::fflush(stdout);
}

/// The command that replays the current walk, in case the program crashes.
std::string crashReport;

void reportCrash(int signal) {
    std::ignore = write(STDERR_FILENO, crashReport.data(), crashReport.size());
    std::signal(signal, SIG_DFL);
    std::raise(signal);
}

/// Takes the step, and adds it to the route.
std::optional<Failure> extend(Route& route, const Step& step, Walk& walk) {
    route.steps << step;
    crashReport = "The walker was ended in:\n  " + route.replayCommand().toStdString() + "\n";

    const std::optional<Finding> finding = walk.take(step);
    return finding ? std::optional(Failure{*finding, route}) : std::nullopt;
}

/// Skips the steps whose controls are not on offer. `onStep` is called after each of the others.
std::optional<Failure> replay(const Route& route, const std::function<void(const Step&, Walk&)>& onStep = {}) {
    Coverage ignored;
    Walk walk(route.start, ignored);
    Route taken{route.start};
    for (const Step& step : route.steps) {
        if (!walk.reach(step)) continue;

        std::optional<Failure> failure = extend(taken, step, walk);
        if (onStep) onStep(step, walk);
        if (failure) return failure;
    }
    return std::nullopt;
}

/// Without `entersLessons`, the walk ends when a lesson opens.
std::optional<Failure> walkAtRandom(const QString& start, Rng& rng, int stepCount, bool entersLessons,
                                    Coverage& coverage) {
    Walk walk(start, coverage);
    Route route{start};
    while (route.steps.size() < stepCount && !walk.isExhausted() && (entersLessons || !walk.showsLesson()))
        if (auto failure = extend(route, walk.randomStep(rng), walk)) return failure;
    return std::nullopt;
}

/// Removes ever shorter runs of steps, for as long as the same kind of fault remains (Zeller's delta debugging).
Failure shrink(Failure failure) {
    for (qsizetype length = failure.route.steps.size() / 2; length > 0; length = length == 3 ? 2 : length / 2) {
        for (qsizetype first = 0; first + length < failure.route.steps.size();) {
            Route shorter = failure.route;
            shorter.steps.remove(first, length);

            const std::optional<Failure> result = replay(shorter);
            if (result && result->finding.kind == failure.finding.kind) {
                failure = *result;
            } else {
                first += length;
            }
        }
    }
    return failure;
}

void printFailure(const QString& heading, const Failure& failure) {
    printLine(u"FAIL %1: %2\n  %3\n  start: %4"_s.arg(heading, failure.finding.kind, failure.finding.details,
                                                      failure.route.start));
    for (const Step& step : failure.route.steps)
        printLine(u"    "_s + step.text());
    printLine(u"  replay: "_s + failure.route.replayCommand());
}

void printNames(const QString& heading, const QSet<QString>& names) {
    QStringList sorted = names.values();
    sorted.sort();
    printLine(u"%1 (%2): %3"_s.arg(heading).arg(sorted.size()).arg(sorted.join(u"; ")));
}

int replayRoute(const QCommandLineParser& options) {
    Route route{options.value(u"start"_s)};
    for (const QString& step : options.positionalArguments())
        route.steps << Step::parse(step);

    qsizetype takenCount = 0;
    const std::optional<Failure> failure = replay(route, [&](const Step& step, Walk& walk) {
        ++takenCount;
        printLine(u"%1\n    %2"_s.arg(step.text(), walk.describeWindow()));
        if (options.isSet(u"picture"_s)) walk.picture().save(options.value(u"picture"_s));
    });

    if (failure) printFailure(u"replay"_s, *failure);
    const bool isIncomplete = !failure && takenCount < route.steps.size();
    if (isIncomplete) printLine(u"FAIL: only %1 of the steps were on offer"_s.arg(takenCount));
    return failure || isIncomplete ? 1 : 0;
}

int walkSeeds(const QCommandLineParser& options) {
    const QStringList kinds = options.value(u"kinds"_s).split(u',');
    for (const QString& kind : kinds)
        if (!startKinds().contains(kind)) qFatal("unknown kind of start: %s", qPrintable(kind));
    if (kinds.contains(u"processes") && kinds.size() > 1)
        qFatal("real processes need the real clock, and a run of their own");

    const bool entersLessons = kinds.contains(u"lesson") || kinds.contains(u"exercise");
    const int stepCount = options.value(u"steps"_s).toInt();
    const QString seeds = options.value(u"seeds"_s);
    const bool hasDuration = options.isSet(u"seconds"_s);
    const std::uint64_t lastSeed = hasDuration ? UINT64_MAX : seeds.section(u'-', -1).toULongLong();
    const auto end = std::chrono::system_clock::now() + std::chrono::seconds(options.value(u"seconds"_s).toInt());

    Coverage coverage;
    QMap<QString, int> failureCounts;
    int walkCount = 0;
    for (std::uint64_t seed = seeds.section(u'-', 0, 0).toULongLong(); seed <= lastSeed; ++seed, ++walkCount) {
        if (hasDuration && std::chrono::system_clock::now() >= end) break;

        Rng rng(seed);
        const QString& kind = kinds.at(static_cast<qsizetype>(seed % static_cast<std::uint64_t>(kinds.size())));
        const QString start = options.isSet(u"start"_s) ? options.value(u"start"_s) : randomStart(kind, rng);
        const std::optional<Failure> failure = walkAtRandom(start, rng, stepCount, entersLessons, coverage);
        if (!failure) continue;

        // Only the first failure of each kind is worth shrinking.
        const bool isNew = ++failureCounts[failure->finding.kind] == 1;
        const bool shrinks = isNew && !options.isSet(u"no-shrink"_s);
        printFailure(u"seed %1"_s.arg(seed), shrinks ? shrink(*failure) : *failure);
    }

    printNames(u"Never used"_s, coverage.offered - coverage.used);
    printNames(u"Left out"_s, coverage.excluded);
    for (const auto& [kind, count] : failureCounts.asKeyValueRange())
        printLine(u"%1 failed: %2"_s.arg(count).arg(kind));
    printLine(
        u"%1 walks, %2 actions, %3 controls used"_s.arg(walkCount).arg(coverage.actionCount).arg(coverage.used.size()));
    return failureCounts.isEmpty() ? 0 : 1;
}

/// The offscreen platform warns about each function that it lacks.
void printUnlessPlatformWarning(QtMsgType, const QMessageLogContext&, const QString& text) {
    if (!text.startsWith(u"This plugin does not support")) std::println(stderr, "{}", text.toStdString());
}

}  // namespace

}  // namespace qs::walker

// NOLINTNEXTLINE(bugprone-exception-escape): An exception is a bug, which should produce a core dump.
int main(int argc, char** argv) {
    using namespace qs::walker;
    using namespace Qt::StringLiterals;

    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("QT_NO_GLIB", "1");  // Qt's own event loop handles timers and posted events in a fixed order.
    QHashSeed::setDeterministicGlobalSeed();
    qInstallMessageHandler(printUnlessPlatformWarning);
    const QApplication application(argc, argv);

    QCommandLineParser options;
    options.setApplicationDescription(u"Uses the window at random, and checks what it does and says."_s);
    options.addHelpOption();
    options.addOptions({
        {u"seeds"_s, u"The seeds of the walks, such as 7 or 1-100."_s, u"range"_s, u"1-100"_s},
        {u"seconds"_s, u"Walk for this long, from the first seed on."_s, u"count"_s},
        {u"kinds"_s, u"The kinds of start, from: "_s + startKinds().join(u','), u"list"_s,
         u"ensemble,store,given,lesson,exercise"_s},
        {u"start"_s, u"Start every walk here. See tests/walker/starts.h."_s, u"text"_s},
        {u"steps"_s, u"The number of actions in each walk."_s, u"count"_s, u"40"_s},
        {u"no-shrink"_s, u"Print failures as they are."_s},
        {u"picture"_s, u"Save the window after the last of the given steps."_s, u"file"_s},
    });
    options.addPositionalArgument(u"steps"_s, u"Replay these steps from --start instead."_s, u"[step...]"_s);
    options.process(application);

    // Every file dialog is canceled at once.
    qs::ui::setFileChooser([](QWidget*, const qs::ui::FileRequest&, const qs::ui::FileCallback&) {});
    for (const int signal : {SIGSEGV, SIGABRT, SIGTERM})
        std::signal(signal, reportCrash);

    return options.positionalArguments().isEmpty() ? walkSeeds(options) : replayRoute(options);
}
