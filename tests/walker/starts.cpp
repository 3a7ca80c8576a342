#include "tests/walker/starts.h"

#include <QFileInfo>
#include <QProcess>

#include "app/cluster/directory/cluster.h"
#include "app/gui/window/run_files.h"
#include "tests/support/ports.h"

namespace qs::walker {

using namespace Qt::StringLiterals;

namespace {

QString oneOf(Rng& rng, const QStringList& choices) {
    return choices.at(rng.uniformBetween(0, choices.size() - 1));
}

/// Most walks use the sizes that most users do.
int randomSize(Rng& rng) {
    if (rng.withProbability(1, 3)) return static_cast<int>(rng.uniformBetween(1, 9));
    return rng.withProbability(2, 3) ? 3 : 5;
}

QString randomEnsemble(Rng& rng) {
    const QString pattern =
        oneOf(rng, {u"zab replicas=%1"_s, u"zab replicas=%1 observers=1"_s, u"zab replicas=%1 readonly=on"_s,
                    u"zab replicas=%1 weights=1:2"_s, u"multipaxos replicas=%1"_s, u"raft replicas=%1"_s,
                    u"raft replicas=%1 basic=on"_s, u"paxos acceptors=%1"_s});
    return pattern.arg(randomSize(rng));
}

QString randomStore(Rng& rng) {
    const int size = randomSize(rng);
    if (rng.withProbability(1, 2)) return u"eventual replicas=%1"_s.arg(size);

    const std::int64_t readQuorum = rng.uniformBetween(1, size);
    const std::int64_t writeQuorum = rng.uniformBetween(1, size);
    const QString conflicts = oneOf(rng, {u"newest"_s, u"siblings"_s});
    return u"eventual replicas=%1 r=%2 w=%3 conflicts=%4"_s.arg(size).arg(readQuorum).arg(writeQuorum).arg(conflicts);
}

/// Returns the lines of three nodes whose disks differ. The state may be impossible.
QString randomGivenState(Rng& rng) {
    struct Family {
        QString ensemble;
        QString nodePrefix;
        QStringList disks;
    };
    const std::array families{
        Family{u"zab replicas=3"_s, {}, {u"log=1:1-2"_s, u"log=1:1-5"_s, u"log=1:1-2,2:1-3"_s, u"log=1:1-5 down=on"_s}},
        Family{u"raft replicas=3 basic=on"_s, {}, {u"log=1"_s, u"log=1,1"_s, u"log=1,1,2"_s, u"log=1,3 term=3"_s}},
        Family{u"paxos acceptors=3"_s, u"A"_s, {u"accepted=1.1 value=tea"_s, u"promised=1.1"_s, u"promised=2.2"_s}},
    };
    const Family& family = families.at(rng.uniformBelow(families.size()));

    QString out = u"ensemble %1 seed=%2"_s.arg(family.ensemble).arg(rng.uniformBetween(1, 999));
    for (int node = 1; node <= 3; ++node)
        out += u"; given %1%2 %3"_s.arg(family.nodePrefix).arg(node).arg(oneOf(rng, family.disks));
    return out;
}

Result<scenario::Scenario> parseStart(QString start) {
    // A scenario needs a step, although only its ensemble is used.
    return scenario::parse(start.replace(u"; "_s, u"\n"_s).toStdString() + "\nwait 1s\n", {});
}

QString randomLessonPage(Rng& rng, bool isExercise) {
    static const std::vector<backend::BuiltInScenario> all = backend::listBuiltInScenarios();
    std::vector<backend::BuiltInScenario> lessons = all;
    std::erase_if(lessons, [&](const auto& each) { return each.pageCount == 0 || each.isExercise != isExercise; });

    const backend::BuiltInScenario& lesson = lessons.at(rng.uniformBelow(lessons.size()));
    const QString name = lesson.file.mid(builtInScenarioDirectory().size()).remove(u".scenario"_s);
    return u"lesson %1 %2"_s.arg(name.startsWith(u'/') ? name.mid(1) : name)
        .arg(1 + rng.uniformBelow(lesson.pageCount));
}

void openProcesses(const QString& protocol, test::LiveWindow& app, Lockstep& lockstep) {
    app.options.config = parseStart(u"ensemble "_s + protocol).value().config;
    app.start();
    app.window().runFiles().setClientPortOverride(test::firstOwnPort());
    app.click("realProcesses");

    const bool hasStarted = test::eventually([&] {
        lockstep.drain();
        return !app.live().capabilities().hasTimeControl && app.index().liveState().leader();
    });
    if (!hasStarted) qFatal("the cluster did not start");
}

}  // namespace

QStringList startKinds() {
    return {u"ensemble"_s, u"store"_s, u"given"_s, u"lesson"_s, u"exercise"_s, u"processes"_s};
}

QString randomStart(const QString& kind, Rng& rng) {
    if (kind == u"lesson" || kind == u"exercise") return randomLessonPage(rng, kind == u"exercise");
    if (kind == u"processes") return u"processes "_s + oneOf(rng, {u"zab"_s, u"multipaxos"_s, u"raft"_s});

    if (kind == u"given") {
        QString start = randomGivenState(rng);
        while (!parseStart(start))
            start = randomGivenState(rng);
        return start;
    }

    const QString settings = kind == u"store" ? randomStore(rng) : randomEnsemble(rng);
    return u"ensemble %1 seed=%2"_s.arg(settings).arg(rng.uniformBetween(1, 999));
}

bool usesProcesses(const QString& start) {
    return start.startsWith(u"processes ");
}

void openStart(const QString& start, test::LiveWindow& app, Lockstep& lockstep) {
    const QStringList words = start.split(u' ');
    if (usesProcesses(start)) return openProcesses(words.value(1), app, lockstep);

    const bool isLesson = words.first() == u"lesson";
    const Result<scenario::Scenario> file =
        isLesson ? backend::readScenario(builtInScenarioFile(words.value(1))) : parseStart(start);
    if (!file) qFatal("invalid start: %s", file.error().message().c_str());

    window::OpenRequest request = window::ScenarioFile{.scenario = *file, .startPage = words.value(2).toUInt()};
    if (!isLesson) request = tabs::EnsembleOptions{.simulatorConfig = file->config, .clientPort = 0};
    backend::SimulatorBackendOptions defaults = app.options;
    app.open(window::backendOptionsFor(request, defaults));
}

void removeClusters() {
    for (const QString& name : cluster::Cluster::names())
        QProcess::execute(QStringLiteral(QS_BIN_DIR "/quorumscope"), {u"cluster"_s, u"remove"_s, name});
}

}  // namespace qs::walker
