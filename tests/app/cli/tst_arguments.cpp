// Tests parseArguments(): the options it accepts, and its one-line error for invalid arguments.
#include <QTest>

#include "app/cli/arguments.h"

namespace tst_arguments {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

namespace {

ParsedArguments parsed(const QString& line) {
    return parseArguments(QStringList{u"quorumscope"_s} + line.split(u' ', Qt::SkipEmptyParts));
}

}  // namespace

class TstArguments : public QObject {
    Q_OBJECT

private slots:
    void defaultsToThreeReplicasAndSeedOne() {
        const auto result = parsed({});
        const auto* options = std::get_if<CommandLineOptions>(&result);
        QVERIFY(options);
        QCOMPARE(options->voterCount, 3);
        QCOMPARE(options->observerCount, 0);
        QVERIFY(!options->clientPort);
        QCOMPARE(options->seed, quint64(1));
        QVERIFY(options->subcommand == Subcommand::None && !options->speed && options->scenarioPath.isEmpty());
    }

    void parsesHeadlessEnsemble() {
        const auto result = parsed(
            u"run - --backend sim --servers 5 --observers 2 --port 3000 --seed 42 "
            u"--speed 0.5 --trace t"_s);
        const auto* options = std::get_if<CommandLineOptions>(&result);
        QVERIFY(options);
        QVERIFY(options->subcommand == Subcommand::Run);
        QCOMPARE(options->voterCount, 5);
        QCOMPARE(options->observerCount, 2);
        QCOMPARE(options->clientPort, std::optional<quint16>(3000));
        QCOMPARE(options->seed, quint64(42));
        QCOMPARE(options->speed.value_or(0), 0.5);
        QCOMPARE(options->traceFile, u"t"_s);
    }

    void passesTrailingArgumentsOn() {
        QCOMPARE(std::get<CommandLineOptions>(parsed(u"run a --backend local -- b --help -- c"_s)).program,
                 u"b --help -- c"_s.split(u' '));
        QStringList exec = u"quorumscope cluster exec run client a: create -e /a"_s.split(u' ');
        const auto options = std::get<CommandLineOptions>(parseArguments(exec << u"two words"_s));
        QCOMPARE(options.clusterName, u"run"_s);
        QCOMPARE(options.command, u"client a: create -e /a \"two words\""_s);
    }

    void completesSubcommandsAndOptions() {
        QCOMPARE(std::get<TextRequested>(parsed(u"--complete cluster re"_s)).text,
                 "restart\nremove-server\nremove\nrecord\n");
        QCOMPARE(std::get<TextRequested>(parsed(u"--complete cluster restart a --r"_s)).text, "--rolling\n");
    }

    void parsesScreenshot() {
        const auto result =
            parsed(u"--scenario a.scenario --at 2500ms --screenshot o.png --theme dark --size 1280x800"_s);
        const auto* options = std::get_if<CommandLineOptions>(&result);
        QVERIFY(options);
        QCOMPARE(options->scenarioPath, u"a.scenario"_s);
        QCOMPARE(options->screenshotTime.us, 2'500'000);
        QCOMPARE(options->screenshotPath, u"o.png"_s);
        QCOMPARE(options->theme, u"dark"_s);
        QCOMPARE(options->screenshotSize, QSize(1280, 800));
    }

    void parsesReport() {
        const auto result = parsed(u"compare a.comparison --report o.pdf --language zh_CN"_s);
        const auto* options = std::get_if<CommandLineOptions>(&result);
        QVERIFY(options);
        QCOMPARE(options->comparisonPath, u"a.comparison"_s);
        QCOMPARE(options->reportPath, u"o.pdf"_s);
    }

    void parsesWorksheet() {
        const auto result = parsed(u"a.scenario --worksheet o.pdf --language zh_CN"_s);
        const auto* options = std::get_if<CommandLineOptions>(&result);
        QVERIFY(options);
        QCOMPARE(options->worksheetPath, u"o.pdf"_s);
        QCOMPARE(options->scenarioPath, u"a.scenario"_s);
    }

    /// Other machines can connect only if the user asks for it.
    void listensOnLoopbackByDefault() {
        const auto usual = parsed({});
        QCOMPARE(std::get<CommandLineOptions>(usual).listenAddress, QHostAddress(QHostAddress::LocalHost));
        const auto open = parsed(u"--listen 0.0.0.0"_s);
        QCOMPARE(std::get<CommandLineOptions>(open).listenAddress, QHostAddress(QHostAddress::AnyIPv4));
    }

    void helpAndVersionTakePrecedence() {
        QVERIFY(std::holds_alternative<TextRequested>(parsed(u"--help --replicas x"_s)));
        QVERIFY(std::get<TextRequested>(parsed(u"cluster restart --help"_s)).text.find("--rolling") !=
                std::string::npos);
        QVERIFY(std::holds_alternative<TextRequested>(parsed(u"--version"_s)));
    }

    void emptyValueDoesNotConsumeTheNextArgument() {
        const auto result = parsed(u"run --trace= a.scenario"_s);
        QCOMPARE(std::get<CommandLineOptions>(result).traceFile, QString());
        QCOMPARE(std::get<CommandLineOptions>(result).scenarioPath, u"a.scenario"_s);
    }

    void repeatedOptionKeepsTheLastValueExceptForSet() {
        const auto result = parsed(u"cluster create d --replicas 0 --servers 09 --set a=1 --set [b,c]"_s);
        QCOMPARE(std::get<CommandLineOptions>(result).voterCount, 9);
        QCOMPARE(std::get<CommandLineOptions>(result).settings, (QStringList{u"a=1"_s, u"[b,c]"_s}));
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
        QTest::newRow("worksheet without a lesson") << u"--worksheet o.pdf"_s << u"--worksheet"_s;
        QTest::newRow("no replicas") << u"--replicas 0"_s << u"--servers"_s;
        QTest::newRow("too many replicas") << u"--replicas 10"_s << u"'10'"_s;
        QTest::newRow("replicas not a number") << u"--replicas three"_s << u"'three'"_s;
        QTest::newRow("negative seed") << u"--seed -4"_s << u"--seed"_s;
        QTest::newRow("unknown protocol") << u"run - --protocol pbft"_s << u"'pbft'"_s;
        QTest::newRow("protocol with a scenario") << u"a --protocol eventual"_s << u"--protocol"_s;
        QTest::newRow("AP store on a local cluster")
            << u"run - --protocol eventual --backend local"_s << u"--backend sim"_s;
        QTest::newRow("AP store with observers") << u"run - --protocol eventual --observers 1"_s << u"observers"_s;
        QTest::newRow("port 0") << u"--port 0"_s << u"--port"_s;
        QTest::newRow("port range overflows") << u"--client-port 65535"_s << u"65535"_s;
        QTest::newRow("speed 0") << u"--speed 0"_s << u"--speed"_s;
        QTest::newRow("speed not a number") << u"--speed nan"_s << u"'nan'"_s;
        QTest::newRow("unknown backend") << u"run - --backend mars"_s << u"'mars'"_s;
        QTest::newRow("paused local cluster") << u"run - --backend local --paused"_s << u"--paused"_s;
        QTest::newRow("replicas with configs") << u"cluster create a --from-configs d --servers 3"_s << u"--servers"_s;
        QTest::newRow("seed with a local cluster") << u"run - --backend local --seed 1"_s << u"--seed"_s;
        QTest::newRow("speed with a local cluster") << u"run - --backend local --speed 2"_s << u"--speed"_s;
        QTest::newRow("two files") << u"a.scenario b.scenario"_s << u"b.scenario"_s;
        QTest::newRow("file and scenario") << u"a --scenario b"_s << u"not both"_s;
        QTest::newRow("seed with a scenario") << u"a --seed 3"_s << u"--seed"_s;
        QTest::newRow("paused and headless") << u"run - --paused"_s << u"--paused"_s;
        QTest::newRow("screenshot without time") << u"--scenario a --screenshot o.png"_s << u"--at"_s;
        QTest::newRow("screenshot without a scenario") << u"--at 3s --screenshot o.png"_s << u"--scenario"_s;
        QTest::newRow("time without unit") << u"--scenario a --at 3 --screenshot o.png"_s << u"'3'"_s;
        QTest::newRow("negative time") << u"--scenario a --at=-3s --screenshot o.png"_s << u"'-3s'"_s;
        QTest::newRow("tiny window") << u"--scenario a --at 3s --screenshot o.png --size 1x1"_s << u"'1x1'"_s;
        QTest::newRow("unknown theme") << u"--theme pink"_s << u"'pink'"_s;
        QTest::newRow("headless screenshot") << u"run a --at 3s --screenshot o.png"_s << u"--screenshot"_s;
        QTest::newRow("trace without headless") << u"--trace t"_s << u"--trace"_s;
        QTest::newRow("comparison without a report") << u"compare a"_s << u"--report"_s;
        QTest::newRow("JUnit without a scenario") << u"run - --junit o.xml"_s << u"--junit"_s;
        QTest::newRow("JUnit without headless") << u"a --junit o.xml"_s << u"--junit"_s;
        QTest::newRow("report without a comparison") << u"compare --report o.html"_s << u"FILE"_s;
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

    void parsesDuration_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("us");
        QTest::newRow("seconds") << u"3s"_s << qint64(3'000'000);
        QTest::newRow("tenths") << u"2.5s"_s << qint64(2'500'000);
        QTest::newRow("milliseconds") << u"2500ms"_s << qint64(2'500'000);
        QTest::newRow("microseconds") << u"0.25ms"_s << qint64(250);
        QTest::newRow("no unit") << u"3"_s << qint64(-1);
        QTest::newRow("minutes") << u"3m"_s << qint64(-1);
        QTest::newRow("empty") << QString() << qint64(-1);
    }
    void parsesDuration() {
        QFETCH(QString, text);
        QFETCH(qint64, us);
        QCOMPARE(parseDuration(text).value_or(VirtualTime{-1}).us, us);
    }
};

QTEST_APPLESS_MAIN(TstArguments)

}  // namespace tst_arguments

#include "tst_arguments.moc"
