// Tests what a fault test takes for a difference in data or output, with handwritten histories.
#include <QTest>

#include "app/testing/fault_test/baseline.h"

namespace tst_baseline {

using namespace qs;
using namespace qs::testing;

const std::string FirstUuid = "0f8fad5b-d9cb-469f-a165-70867728950e";
const std::string SecondUuid = "7c9e6679-7425-40de-944b-e07fc1f90ae7";
constexpr std::int64_t StartUnixMs = 1'798'891'200'000;  // 2027-01-02T12:00Z

ProgramHistory leaving(const FinalData& data) {
    return {.events = {},
            .data = data,
            .startUnixMs = StartUnixMs,
            .identifiers = {0x100000002},
            .sequenceNumbers = {0},
            .printedLines = PrintedLines()};
}

ProgramHistory printing(const QByteArray& output) {
    return {.events = {}, .printedLines = printedLinesOf(output)};
}

bool differs(const ProgramHistory& first, const ProgramHistory& second, const ProgramHistory& faulty) {
    return !Baseline({first, second}, {}).compare(faulty).isEmpty();
}

bool dataDiffers(const std::string& first, const std::string& second, const std::string& faulty) {
    return differs(leaving({{"/n", {first}}}), leaving({{"/n", {second}}}), leaving({{"/n", {faulty}}}));
}

bool outputDiffers(const QByteArray& usual, const QByteArray& faulty) {
    return differs(printing(usual), printing(usual), printing(faulty));
}

class TestBaseline : public QObject {
    Q_OBJECT
private slots:
    void dataOfSharedWorkMayNameAnyInstance() {
        const auto runOf = [](const std::vector<std::size_t>& instances) {
            ProgramHistory out;
            for (const std::size_t instance : instances) {
                const std::string path = "/done/job-000000000" + std::to_string(out.events.size());
                const auto txn = std::make_shared<tree::Txn>(tree::Txn{{}, 1, {}, 0, tree::CreateTxn{path, {}, {}}});
                out.sequenceNumbers.insert(std::ssize(out.events));
                out.events.push_back({.time = {},
                                      .client = "program@" + std::to_string(instance),
                                      .request = {"create", "/done/job-"},
                                      .write = txn});
                out.data[path] = {instance == 1 ? "by alice" : "by bob"};
            }
            return out;
        };
        const Baseline baseline({runOf({1, 2}), runOf({2, 1})}, {});
        QVERIFY(baseline.compare(runOf({2, 2})).isEmpty());
        QVERIFY(!baseline.compare(runOf({2, 2, 1})).isEmpty());
    }

    void comparesOnlyConstantParts() {
        const auto state = [](const std::string& count, const std::string& pid) {
            return leaving({{"/w-" + pid, {"n=" + count + " pid=" + pid}}});
        };
        QVERIFY(!differs(state("1", "70"), state("1", "71"), state("1", "99")));
        QVERIFY(differs(state("1", "70"), state("1", "71"), state("2", "99")));
        QVERIFY(differs(state("1", "70"), state("1", "71"), leaving({})));
    }

    void variableValueKeepsItsShape() {
        QVERIFY(!dataDiffers("127.0.0.1:4001", "127.0.0.1:4002", "127.0.0.1:5000"));
        QVERIFY(dataDiffers("127.0.0.1:4001", "127.0.0.1:4002", ""));
        QVERIFY(dataDiffers("127.0.0.1:4001", "127.0.0.1:4002", "127.0.0.1:none"));
        QVERIFY(dataDiffers(FirstUuid, SecondUuid, "pending"));
        QVERIFY(dataDiffers("[abc]", "[xyz]", "[def,def]"));
        QVERIFY(differs(leaving({{"/" + FirstUuid, {}}}), leaving({{"/" + SecondUuid, {}}}), leaving({{"/None", {}}})));
    }

    void shapeIsWhatAllRunsHave() {
        QVERIFY(!dataDiffers("id=1234", "id=ab12", "id=ffff"));
        QVERIFY(!dataDiffers("key a/b=", "key c+d+e", "key f"));
        QVERIFY(!dataDiffers("\x01 \x02", "a,b;c", "\xff"));
        QVERIFY(dataDiffers("\x01 \x02", "a,b;c", ""));
    }

    void previousDataIsNoValidValue() {
        const auto written = [](const std::string& pid) {
            return leaving({{"/n", {.data = pid, .previousData = "0"}}});
        };
        QVERIFY(!differs(written("70"), written("71"), written("72")));
        QVERIFY(differs(written("70"), written("71"), leaving({{"/n", {"0"}}})));
    }

    void versionShowsLostUpdate() {
        const auto updated = [](const std::string& port) { return leaving({{"/n", {.data = port, .version = 1}}}); };
        ProgramHistory faulty = leaving({{"/n", {"4003"}}});
        QVERIFY(!differs(updated("4001"), updated("4002"), faulty));

        faulty.events = {{ProgramEvent::Kind::Request, {}, "program", {"setData", "/n"}},
                         {ProgramEvent::Kind::Fault, {}, "program"}};
        faulty.faultedRequest = 0;
        faulty.fault = 1;
        QVERIFY(differs(updated("4001"), updated("4002"), faulty));
    }

    void anySessionMayWinRace() {
        ProgramHistory usual = leaving({{"/claim", {"beta"}}});
        usual.events = {{ProgramEvent::Kind::Request, {}, "program", {"create", "/claim"}}};
        QVERIFY(differs(usual, usual, leaving({{"/claim", {"alpha"}}})));

        usual.events.push_back({ProgramEvent::Kind::Request, {}, "program#2", {"create", "/claim"}});
        QVERIFY(!differs(usual, usual, leaving({{"/claim", {"alpha"}}})));
        QVERIFY(differs(usual, usual, leaving({})));
    }

    void constantsStayConstant() {
        QVERIFY(dataDiffers("10000000000", "10000000000", "20000000000"));
        QVERIFY(dataDiffers(FirstUuid, FirstUuid, SecondUuid));
        QVERIFY(dataDiffers("08:20:00", "08:20:00", "09:20:00"));
        QVERIFY(dataDiffers("30s", "30s", "10s"));
        QVERIFY(dataDiffers("*", "*", "other"));
        QVERIFY(dataDiffers("#", "#", "7"));
    }

    void timesAndIdentifiersVary() {
        QVERIFY(!dataDiffers("1798891201", "1798891201", "1798891260"));
        QVERIFY(!dataDiffers("2027-01-02", "2027-01-02", "2027-01-03"));
        QVERIFY(!dataDiffers("[12:00:01]", "[12:00:01]", "[12:00:05]"));
        QVERIFY(!dataDiffers("[Jan 02 12:00]", "[Jan 02 12:00]", "[Feb 11 09:30]"));
        QVERIFY(!dataDiffers("4294967298", "4294967298", "8589934593"));
        QVERIFY(!dataDiffers("0x100000002", "0x100000002", "0x20000000a"));
        QVERIFY(!dataDiffers("/q/n0000000000", "/q/n0000000000", "/q/n0000000001"));
    }

    void ignoresSequenceNumbersButCountsZnodes() {
        const ProgramHistory one = leaving({{"/q/n-0000000000", {"x"}}});
        QVERIFY(!differs(one, one, leaving({{"/q/n-0000000001", {"x"}}})));
        QVERIFY(differs(one, one, leaving({{"/q/n-0000000000", {"x"}}, {"/q/n-0000000001", {"x"}}})));
        QVERIFY(!differs(one, leaving({}), leaving({})));
    }

    void changedOutputDiffers() {
        const Differences found = Baseline({printing("['a', 'b']\n")}, {}).compare(printing("['b']\n"));
        QCOMPARE(found.output.size(), 1U);
        QCOMPARE(found.output.front().replacement, "['b']");

        QVERIFY(outputDiffers("a\nb\n", "b\n"));
        QVERIFY(outputDiffers("max_connections = 200", "max_connections = 10"));
        QVERIFY(outputDiffers("a\nb\n", "a\na\nb\n"));
        QVERIFY(differs(printing("pid 70 got 1"), printing("pid 71 got 1"), printing("pid 72 got 2")));
    }

    void newLinesAndLogsDoNotDiffer() {
        QVERIFY(!outputDiffers("a\nb\n", "b\nonce more\na\n"));
        QVERIFY(!outputDiffers("state CONNECTED\nINFO opening socket\n", "state CONNECTED\nstate CONNECTED\n"));
        QVERIFY(!outputDiffers("0 failed in 0s", "0 failed in 4.2s"));
        QVERIFY(!outputDiffers("took 850µs", "took 1m0.5s"));
        QVERIFY(!differs(printing("tick\n"), printing("tick\ntick\n"), printing("")));
        QVERIFY(
            Baseline({printing("winner a")}, {.ignoredLines = {"winner *"}}).compare(printing("winner b")).isEmpty());
    }

    void reportsWhatItHasNotCompared() {
        ProgramHistory first = printing("pid 70\nINFO started\nsame\n");
        ProgramHistory second = printing("pid 71\nINFO started\nsame\n");
        first.data = {{"/pid", {"70"}}, {"/same", {"1"}}};
        second.data = {{"/pid", {"71"}}, {"/same", {"1"}}};

        const Baseline baseline({first, second}, {});
        QVERIFY(baseline.variablePaths() == std::set<std::string>{"/pid"});
        QVERIFY(baseline.output().variableLines() == std::set<std::string>{"pid <number>"});
        QVERIFY(baseline.output().logLines() == std::vector<std::string>{"INFO started"});
    }

    void controlRunsInvalidateOnlyWhatVaries() {
        const ProgramHistory usual = leaving({{"/minute", {"7"}}, {"/n", {"1"}}});
        const Differences found = Baseline({usual}, {}).compare(leaving({{"/minute", {"8"}}, {"/n", {"2"}}}));
        QCOMPARE(found.data.size(), 2U);
        QCOMPARE(Baseline({usual, leaving({{"/minute", {"8"}}, {"/n", {"1"}}})}, {}).countValid(found), 1U);
    }
};

QTEST_GUILESS_MAIN(TestBaseline)

}  // namespace tst_baseline

#include "tst_baseline.moc"
