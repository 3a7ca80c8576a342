// Tests parseArguments(): the options it accepts, and its one-line error for invalid arguments.
#include <QTest>

#include "app/cli/arguments.h"
#include "app/cli/option_values.h"

namespace tst_arguments {

using namespace qs;
using namespace qs::backend;
using namespace qs::cli;
using namespace qs::testing;
using namespace Qt::StringLiterals;

namespace {

ParsedArguments parsed(const QString& line) {
    return parseArguments(QStringList{u"quorumscope"_s} + line.split(u' ', Qt::SkipEmptyParts));
}

template <class Options>
Options optionsOf(const QString& line) {
    return std::get<Options>(std::get<Invocation>(parsed(line)).options);
}

std::string textOf(const QString& line) {
    return std::get<TextRequested>(parsed(line)).text;
}

}  // namespace

class TestArguments : public QObject {
    Q_OBJECT

private slots:
    void defaultsToThreeReplicasAndSeedOne() {
        const auto options = optionsOf<WindowOptions>({});
        QCOMPARE(options.ensemble.voterCount, 3);
        QCOMPARE(options.ensemble.observerCount, 0);
        QVERIFY(!options.ensemble.clientPort);
        QCOMPARE(options.ensemble.seed, quint64(1));
        QVERIFY(!options.ensemble.speed);
        QVERIFY(options.path.isEmpty());
    }

    void parsesHeadlessEnsemble() {
        const auto options = optionsOf<RunOptions>(
            u"run - --backend sim --servers 5 --observers 2 --port 3000 --seed 42 --speed 0.5 --recording t"_s);
        const auto& simulator = std::get<SimulatorBackendOptions>(options.ensemble);
        QCOMPARE(simulator.config.voterCount, 5);
        QCOMPARE(simulator.config.observerCount, 2);
        QCOMPARE(simulator.clientPort, 3000);
        QCOMPARE(simulator.config.seed, std::uint64_t{42});
        QCOMPARE(simulator.speed.factor, 0.5);
        QCOMPARE(options.recordingFile, u"t"_s);
    }

    void parsesFastRun() {
        const auto options =
            optionsOf<cli::FastRunOptions>(u"run a --fast --seed 7 --branch b --param n=1 --recording t"_s);
        QCOMPARE(options.selection.seed, std::optional<std::uint64_t>(7));
        QCOMPARE(options.selection.branch, "b");
        QCOMPARE(options.selection.parameters.at("n"), "1");
        QCOMPARE(options.recordingFile, "t");
        QVERIFY(!optionsOf<cli::FastRunOptions>(u"run a --transcript t"_s).selection.seed);
    }

    void passesTrailingArgumentsOn() {
        QCOMPARE(optionsOf<RunOptions>(u"run a --backend local -- b --help -- c"_s).program,
                 u"b --help -- c"_s.split(u' '));
        QStringList exec = u"quorumscope cluster exec run client a: create -e /a"_s.split(u' ');
        const auto invocation = std::get<Invocation>(parseArguments(exec << u"two words"_s));
        const auto& options = std::get<ClusterOptions>(invocation.options);
        QCOMPARE(options.name, u"run"_s);
        QCOMPARE(options.command, u"client a: create -e /a \"two words\""_s);
    }

    void completesSubcommandsAndOptions() {
        QCOMPARE(textOf(u"--complete cluster re"_s), "restart\nremove-server\nresize\nremove\nrecord-reads\n");
        QCOMPARE(textOf(u"--complete cluster restart a --r"_s), "--rolling\n");
        QCOMPARE(textOf(u"--complete f"_s), "fault-test\nfuzz\n");
        QCOMPARE(textOf(u"--complete model-check --d"_s), "--depth\n");
        QCOMPARE(textOf(u"--complete list s"_s), "scenarios\n");
        QCOMPARE(textOf(u"--complete h"_s), "history\nhelp\n");
        QCOMPARE(textOf(u"--complete help cluster cr"_s), "create\n");
    }

    void parsesExportOfWindow() {
        const QString line = u"export a.scenario --window --at 2500ms --output o.png --theme dark --size 1280x800"_s;
        const auto options = optionsOf<ExportOptions>(line);
        QCOMPARE(options.content, ExportContent::Window);
        QCOMPARE(options.source, u"a.scenario"_s);
        QCOMPARE(options.at, u"2500ms"_s);
        QCOMPARE(options.outputPath, u"o.png"_s);
        QCOMPARE(options.windowSize, QSize(1280, 800));
        QCOMPARE(std::get<Invocation>(parsed(line)).display.theme, u"dark"_s);
    }

    void parsesSlide() {
        const auto slide = optionsOf<CompareOptions>(u"compare --sites 3+2 --sites 2+2+1 --output o.png"_s);
        QCOMPARE(slide.slidePath, u"o.png"_s);
        QCOMPARE(slide.deployments, (std::vector<std::string>{"3+2", "2+2+1"}));
    }

    void selectsContentOfExport() {
        using enum ExportContent;
        const auto contentOf = [](const QString& line) {
            return optionsOf<ExportOptions>(u"export "_s + line).content;
        };
        QCOMPARE(contentOf(u"a.scenario --output o.PDF"_s), View);
        QCOMPARE(contentOf(u"a.scenario --worksheet --output o.pdf"_s), Worksheet);
        QCOMPARE(contentOf(u"a.scenario --worksheet --output /dev/stdout"_s), Worksheet);
        QCOMPARE(contentOf(u"a.qsrec --from 14:09 --output o.mmd"_s), SequenceDiagram);
        QCOMPARE(contentOf(u"a.qsrec --output o.html"_s), BugReport);
    }

    void languageMayPrecedeSubcommand() {
        QCOMPARE(std::get<Invocation>(parsed(u"--language zh_CN cluster list"_s)).display.language, u"zh_CN"_s);
        QCOMPARE(optionsOf<testing::FaultTestOptions>(u"--language zh_CN fault-test -- app -v"_s).program,
                 (QStringList{u"app"_s, u"-v"_s}));
        QCOMPARE(optionsOf<ClusterOptions>(u"--language=en cluster exec demo kill leader"_s).command, u"kill leader"_s);
    }

    /// Other machines can connect only if the user asks for it.
    void listensOnLoopbackByDefault() {
        QCOMPARE(optionsOf<WindowOptions>({}).ensemble.listenAddress, QHostAddress(QHostAddress::LocalHost));
        QCOMPARE(optionsOf<WindowOptions>(u"--listen 0.0.0.0"_s).ensemble.listenAddress,
                 QHostAddress(QHostAddress::AnyIPv4));
    }

    void helpAndVersionTakePrecedence() {
        QVERIFY(std::holds_alternative<TextRequested>(parsed(u"--help --servers x"_s)));
        QVERIFY(textOf(u"cluster restart --help"_s).contains("--rolling"));
        QVERIFY(std::holds_alternative<TextRequested>(parsed(u"--version"_s)));
    }

    void helpIsASubcommandAtEveryLevel() {
        QCOMPARE(textOf(u"help"_s), textOf(u"--help"_s));
        QCOMPARE(textOf(u"help fault-test"_s), textOf(u"fault-test --help"_s));
        QCOMPARE(textOf(u"help cluster create"_s), textOf(u"cluster create --help"_s));
        QCOMPARE(textOf(u"cluster help create"_s), textOf(u"cluster create --help"_s));
        QCOMPARE(optionsOf<ClusterOptions>(u"cluster exec demo help"_s).command, u"help"_s);
        QCOMPARE(optionsOf<ClusterOptions>(u"cluster status help"_s).name, u"help"_s);
    }

    void emptyValueDoesNotConsumeTheNextArgument() {
        const auto options = optionsOf<RunOptions>(u"run --recording= a.scenario"_s);
        QCOMPARE(options.recordingFile, QString());
        QCOMPARE(options.scenarioPath, u"a.scenario"_s);
    }

    void repeatedOptionKeepsTheLastValueExceptForSet() {
        const auto options =
            optionsOf<ClusterOptions>(u"cluster create d --servers 0 --servers 09 --set a=1 --set [b,c]"_s);
        const auto& plan = std::get<CreateCluster>(options.action).plan;
        QCOMPARE(plan.voters, 9);
        QCOMPARE(plan.settings, (QStringList{u"a=1"_s, u"[b,c]"_s}));
    }

    void suggestsCorrection_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("ending");
        const auto add = [](const char* line, const char* ending) {
            QTest::newRow(line) << QString::fromUtf8(line) << QString::fromUtf8(ending);
        };
        add("cluster stauts demo", "unknown subcommand 'stauts'; did you mean 'quorumscope cluster status'?");
        add("cluster stat demo --json", "did you mean 'quorumscope cluster status' or 'quorumscope znode stat'?");
        add("znode craete demo /a", "did you mean 'quorumscope znode create'?");
        add("cluster xyz", "unknown subcommand 'xyz'; see 'quorumscope cluster --help'");
        add("help cluster craete", "did you mean 'quorumscope cluster create'?");
        add("help fuz", "did you mean 'quorumscope fuzz'?");

        add("clustr", "did you mean 'quorumscope cluster'?");
        add("clustr list", "did you mean 'quorumscope cluster'?");
        add("modelcheck --depth 2", "did you mean 'quorumscope model-check'?");
        add("faulttest -- ./app", "did you mean 'quorumscope fault-test'?");
        add("hlep", "did you mean 'quorumscope help'?");
        add("status demo", "did you mean 'quorumscope cluster status'?");
        add("trace x", "did you mean 'quorumscope history trace'?");
        add("cluster record demo x", "or 'quorumscope history record'?");
        add("cluster incidents demo", "did you mean 'quorumscope history incidents'?");

        add("--servres 5", "unknown option '--servres'; did you mean '--servers'?");
        add("-servers 5", "did you mean '--servers'?");
        add("cluster create demo --strat", "did you mean '--start'?");
        add("run a --junt=o.xml", "unknown option '--junt'; did you mean '--junit'?");
        add("run a --first-port 3000", "did you mean '--port'?");
        add("cluster create demo --replicas 5", "did you mean '--servers'?");
        add("run a --trace t", "did you mean '--recording'?");
        add("--screenshot a.png", "did you mean 'quorumscope export --window'?");
        add("--worksheet a.pdf", "did you mean 'quorumscope export --worksheet'?");
        add("--scenario a", "did you mean 'quorumscope FILE'?");
        add("compare --sites 3 --report a.png", "did you mean '--output'?");
        add("fuzz --seed 1", "did you mean '--seeds'?");
        add("fault-test --fautls outage -- ./app", "did you mean '--faults'?");

        add("run x.scenario python3 app.py", "run: quorumscope run x.scenario -- python3 app.py");
        add("fault-test python3 app.py --flag", "run: quorumscope fault-test -- python3 app.py --flag");
        add("fault-test --check true --json true --help",
            "run: quorumscope fault-test --check true --json -- true --help");
        add("run --apache --terminate --junit=o x sh $a",
            "run: quorumscope run --apache --terminate --junit=o x -- sh '$a'");
        add("fault-test --apache python3 app.py", "run: quorumscope fault-test --apache -- python3 app.py");
        add("run sh app.sh", "run: quorumscope run SCENARIO -- sh app.sh");
        add("run x --fast app", "a program cannot be used with --fast, which runs only the simulator, at full speed");
        add("run a.scenario b.scenario", "unexpected argument 'b.scenario'; see 'quorumscope run --help'");
        add("run a --timeout 5s", "unknown option '--timeout'; see 'quorumscope run --help'");
        add("-help", "did you mean '--help'?");
        add("fault-test --max-runs=0 --pytest -- app", "max_runs= expects an integer from 1 to 100000, but got '0'");
    }
    void suggestsCorrection() {
        QFETCH(QString, line);
        QFETCH(QString, ending);
        const QString message = std::get<BadArguments>(parsed(line)).message;
        QVERIFY2(message.endsWith(ending), qPrintable(message));
    }

    /// The report of the program under test must not be moved aside.
    void missingSeparatorDoesNotClaimTheProgramsOptions() {
        QCOMPARE(std::get<BadArguments>(parsed(u"run a --junit ours ./app --junit theirs"_s)).junitReportPath,
                 u"ours"_s);
    }

    void rejectsInvalidArguments_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("unknown option") << u"--frobnicate"_s << u"frobnicate"_s;
        QTest::newRow("single dash") << u"-headless"_s << u"eadless"_s;
        QTest::newRow("flag with a value") << u"--paused=false"_s << u"--paused"_s;
        QTest::newRow("connect with a seed") << u"connect localhost:2181 --seed 2"_s << u"--seed"_s;
        QTest::newRow("invalid address") << u"--listen everywhere"_s << u"'everywhere'"_s;
        QTest::newRow("listen with configs")
            << u"cluster create a --from-configs /d --listen 0.0.0.0"_s << u"--listen"_s;
        QTest::newRow("no replicas") << u"--servers 0"_s << u"--servers"_s;
        QTest::newRow("too many replicas") << u"--servers 10"_s << u"'10'"_s;
        QTest::newRow("replicas not a number") << u"--servers three"_s << u"'three'"_s;
        QTest::newRow("negative seed") << u"--seed -4"_s << u"--seed"_s;
        QTest::newRow("unknown protocol") << u"run - --protocol pbft"_s << u"'pbft'"_s;
        QTest::newRow("protocol with a scenario") << u"a --protocol eventual"_s << u"--protocol"_s;
        QTest::newRow("AP store on a local cluster")
            << u"run - --protocol eventual --backend local"_s << u"--backend sim"_s;
        QTest::newRow("AP store with observers") << u"run - --protocol eventual --observers 1"_s << u"observers"_s;
        QTest::newRow("port 0") << u"--port 0"_s << u"--port"_s;
        QTest::newRow("port range overflows") << u"--port 65535"_s << u"65535"_s;
        QTest::newRow("speed 0") << u"--speed 0"_s << u"--speed"_s;
        QTest::newRow("speed not a number") << u"--speed nan"_s << u"'nan'"_s;
        QTest::newRow("unknown backend") << u"run - --backend mars"_s << u"'mars'"_s;
        QTest::newRow("paused local cluster") << u"run - --backend local --paused"_s << u"--paused"_s;
        QTest::newRow("replicas with configs") << u"cluster create a --from-configs d --servers 3"_s << u"--servers"_s;
        QTest::newRow("seed with a local cluster") << u"run - --backend local --seed 1"_s << u"--seed"_s;
        QTest::newRow("speed with a local cluster") << u"run - --backend local --speed 2"_s << u"--speed"_s;
        QTest::newRow("two files") << u"a.scenario b.scenario"_s << u"b.scenario"_s;
        QTest::newRow("seed with a scenario") << u"a --seed 3"_s << u"--seed"_s;
        QTest::newRow("paused and headless") << u"run - --paused"_s << u"--paused"_s;
        QTest::newRow("export without output") << u"export a.scenario"_s << u"--output"_s;
        QTest::newRow("unknown format") << u"export a.scenario --output o.gif"_s << u".png or .svg or .pdf"_s;
        QTest::newRow("view without extension") << u"export a.scenario --output o"_s << u".png or .svg or .pdf"_s;
        QTest::newRow("page of a scenario") << u"export a.scenario --output o.html"_s << u"a recording or a cluster"_s;
        QTest::newRow("span of a picture") << u"export a.scenario --from 1s --output o.png"_s << u"sequence diagram"_s;
        QTest::newRow("clock time of a scenario") << u"export a.scenario --at 14:09 --output o.png"_s << u"'14:09'"_s;
        QTest::newRow("worksheet as PNG") << u"export a.scenario --worksheet --output o.png"_s << u".pdf"_s;
        QTest::newRow("worksheet of a recording") << u"export a.qsrec --worksheet --output o.pdf"_s << u"--worksheet"_s;
        QTest::newRow("export of unknown name") << u"export qqq --output o.png"_s << u"no such file, cluster or"_s;
        QTest::newRow("time without unit") << u"export a.scenario --at 3 --output o.png"_s << u"'3'"_s;
        QTest::newRow("negative time") << u"export a.scenario --at=-3s --output o.png"_s << u"'-3s'"_s;
        QTest::newRow("tiny window") << u"export a.scenario --window --at 3s --output o.png --size 1x1"_s << u"'1x1'"_s;
        QTest::newRow("password in an ACL") << u"znode create a /a --acl digest:bob:secret:r"_s << u"plain password"_s;
        QTest::newRow("unknown theme") << u"--theme pink"_s << u"'pink'"_s;
        QTest::newRow("trace without headless") << u"--recording t"_s << u"--recording"_s;
        QTest::newRow("slide as JSON") << u"compare --sites 3 --output o.png --json"_s << u"--json"_s;
        QTest::newRow("fast run with a program") << u"run a --fast -- b"_s << u"a program"_s;
        QTest::newRow("fast run with a port") << u"run a --transcript t --port 3000"_s << u"--transcript"_s;
        QTest::newRow("fast run with a setting") << u"run a --fast --set a=1"_s << u"--param"_s;
        QTest::newRow("fast run of standard input") << u"run - --fast"_s << u"standard input"_s;
        QTest::newRow("branch of standard input") << u"run - --branch a"_s << u"--branch"_s;
        QTest::newRow("JUnit without a scenario") << u"run - --junit o.xml"_s << u"--junit"_s;
        QTest::newRow("JUnit without headless") << u"a --junit o.xml"_s << u"--junit"_s;
        QTest::newRow("slide without sites") << u"compare a --output o.png"_s << u"--sites"_s;
        QTest::newRow("action without cluster") << u"status"_s << u"quorumscope cluster status"_s;
        QTest::newRow("cluster without action") << u"cluster"_s << u"subcommand"_s;
        QTest::newRow("option before subcommand") << u"--seed 2 run -"_s << u"--seed"_s;
        QTest::newRow("setting for running cluster") << u"run - --cluster a --set a=1"_s << u"--set"_s;
        QTest::newRow("setting for simulator") << u"run - --set a=1"_s << u"--set"_s;
        QTest::newRow("rolling restart of one server") << u"cluster restart a 1 --rolling"_s << u"--rolling"_s;
        QTest::newRow("exec without command") << u"cluster exec a"_s << u"command"_s;
    }
    void rejectsInvalidArguments() {
        QFETCH(QString, line);
        QFETCH(QString, expectedError);
        const auto result = parsed(line);
        const auto* bad = std::get_if<BadArguments>(&result);
        QVERIFY2(bad, qPrintable(line));
        QVERIFY2(bad->message.contains(expectedError), qPrintable(bad->message));
        QVERIFY2(!bad->message.contains(u'\n'), qPrintable(bad->message));
    }
};

QTEST_APPLESS_MAIN(TestArguments)

}  // namespace tst_arguments

#include "tst_arguments.moc"
