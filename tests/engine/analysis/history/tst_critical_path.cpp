// Tests the critical path of a request, and the lookup of requests, sessions and transactions in a recording.
#include <QTest>

#include "engine/analysis/history/lookup.h"
#include "engine/base/rng.h"
#include "tests/engine/analysis/incidents/diagnosed_ensemble.h"

namespace tst_critical_path {

using namespace qs;
using namespace qs::analysis;

namespace {

/// Three servers with a latency of 10 ms and an fsync time of 2 ms. The client "ann" is connected to a follower.
struct Ensemble : test::DiagnosedEnsemble {
    explicit Ensemble(Protocol protocol) : DiagnosedEnsemble(configOf(protocol), View::Whole) {
        pass(4000);
        leader = simulator.leader();
        const std::vector<NodeId> followers = simulator.membership().voters.without(NodeSet::of(leader)).nodes();
        near = followers.front();
        far = followers.back();

        run(fmt::format("client ann at {}", near));
        run("client ann: create /a x");
        pass(1000);
    }

    static simulator::SimulatorConfig configOf(Protocol protocol) {
        simulator::SimulatorConfig out;
        out.protocol = protocol;
        return out;
    }

    std::vector<TracedRequest> requests() {
        std::vector<TracedRequest> out;
        RequestScanner scanner([&out](TracedRequest ended) { out.push_back(std::move(ended)); });
        QS_CHECK(RecordingCursor().read(recording(), scanner).ok());
        out.insert(out.end(), scanner.pendingRequests().begin(), scanner.pendingRequests().end());
        return out;
    }
    RequestTimeline lastTimeline() { return timelineOf(requests().back(), recording()).value(); }

    NodeId leader;
    NodeId near;
    NodeId far;
};

void addProtocols() {
    QTest::addColumn<Protocol>("protocol");
    for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft})
        QTest::newRow(std::string(traitsOf(protocol).keyword).c_str()) << protocol;
}

}  // namespace

class TstCriticalPath : public QObject {
    Q_OBJECT
private slots:
    void writeTakesFourMessagesAndOneFsync_data() { addProtocols(); }
    void writeTakesFourMessagesAndOneFsync() {
        QFETCH(Protocol, protocol);
        Ensemble e(protocol);
        e.run(fmt::format("delay {}->{} 30ms", e.far, e.leader));
        e.run("client ann: set /a y");
        e.pass(1000);

        const RequestTimeline timeline = e.lastTimeline();
        std::vector<std::pair<StepKind, NodeId>> steps;
        for (const PathStep& step : timeline.steps)
            steps.emplace_back(step.kind, step.node);
        const decltype(steps) expected{{StepKind::Message, e.near},
                                       {StepKind::Message, e.leader},
                                       {StepKind::Fsync, e.near},
                                       {StepKind::Message, e.near},
                                       {StepKind::Message, e.leader}};
        QVERIFY(steps == expected);

        QCOMPARE(timeline.request.client.name, std::string("ann"));
        QCOMPARE(timeline.fsyncs.size(), std::size_t{3});
        for (const ReplicaFsync& fsync : timeline.fsyncs) {
            QCOMPARE(fsync.isCritical, fsync.step.node == e.near);
            QCOMPARE(fsync.isInQuorum, fsync.step.node != e.far);
        }
    }

    /// The second write shares its fsync with the third, whose records the acknowledgment names as its cause.
    void followsItsOwnWriteThroughABatch_data() { addProtocols(); }
    void followsItsOwnWriteThroughABatch() {
        QFETCH(Protocol, protocol);
        Ensemble e(protocol);
        e.run("disk all slow 400ms");
        for (const int pauseMs : {20, 200, 3000}) {
            e.run("client ann: set /a y");
            e.pass(pauseMs);
        }

        const std::vector<TracedRequest> requests = e.requests();
        const RequestTimeline timeline = timelineOf(requests.at(requests.size() - 2), e.recording()).value();
        // A Raft leader with an unanswered AppendEntries sends further entries with its next heartbeat.
        VirtualTime otherTime;
        for (const PathStep& step : timeline.steps)
            if (step.kind != StepKind::Fsync && step.kind != StepKind::Timer) otherTime = otherTime + step.duration();
        QVERIFY(timeline.request.latency > VirtualTime::ofMs(600));
        QVERIFY(otherTime < VirtualTime::ofMs(100));
    }

    void stepsAddUpToTheLatency_data() { addProtocols(); }
    void stepsAddUpToTheLatency() {
        QFETCH(Protocol, protocol);
        Ensemble e(protocol);
        e.run("client bob at all");
        Rng rng(1);
        const std::array commands{"client ann: set /a y", "client bob: set /a z",  "client bob: get -w /a",
                                  "client ann: sync /a",  "client ann: create /a", "client ann: exists /a",
                                  "client bob: set /a y"};
        const std::array faults{"disk followers slow 180ms",
                                "disk all ok",
                                "freeze leader",
                                "thaw all",
                                "thaw all",
                                "kill leader",
                                "restart all",
                                "restart all",
                                "delay leader<->follower 150ms",
                                "heal all",
                                "reset leader<->follower"};
        for (int i = 0; i < 1500; ++i) {
            e.tryToRun(i % 40 == 39 ? faults[rng.uniformBelow(faults.size())]
                                    : commands[rng.uniformBelow(commands.size())]);
            e.pass(rng.uniformBetween(0, 60));
        }

        const std::vector<TracedRequest> requests = e.requests();
        QVERIFY(requests.size() > 500);
        for (const TracedRequest& request : requests) {
            VirtualTime reached = request.receivedAt;
            const RequestTimeline timeline = timelineOf(request, e.recording()).value();
            for (const PathStep& step : timeline.steps) {
                QCOMPARE(step.start.us, reached.us);
                QVERIFY(step.end >= step.start);
                reached = step.end;
            }
            QCOMPARE((reached - request.receivedAt).us, request.latency.us);
        }
    }

    void requestWithoutResponseIsPendingOrAborted() {
        Ensemble e(Protocol::Zab);
        e.run("disk all hold");
        e.run("client ann: set /a y");
        e.pass(700);
        QVERIFY(e.requests().back().end == RequestEnd::Pending);
        QVERIFY(e.requests().back().latency > VirtualTime::ofMs(600));

        e.run(fmt::format("kill {}", e.near));
        const RequestTimeline timeline = e.lastTimeline();
        QVERIFY(timeline.request.end == RequestEnd::Aborted);
        QCOMPARE(timeline.steps.size(), std::size_t{1});
    }

    void findsTransactionsAndSessionsInAnySegment() {
        Ensemble e(Protocol::Zab);
        for (int i = 0; i < 3000; ++i) {
            e.run("client ann: set /a y");
            e.pass(5);
        }
        e.run("client ann: close");
        e.pass(1000);
        QVERIFY(e.recording().lastSegment() >= 2);

        const std::vector<TracedRequest> requests = e.requests();
        for (std::size_t i = 0; i < requests.size(); i += 599) {
            const std::optional<TracedTxn> found = findTxn(e.recording(), requests[i].zxid).value();
            QVERIFY(found && found->request);
            QCOMPARE(found->request->callSeq, requests[i].callSeq);
            QCOMPARE(found->client.name, std::string("ann"));
        }
        QVERIFY(!findTxn(e.recording(), Zxid::of(Epoch{9}, 1)).value());

        const std::optional<TracedSession> session = findSession(e.recording(), requests.front().session).value();
        QVERIFY(session && session->end == SessionEnd::Closed);
        QCOMPARE(session->requestCount, requests.size());
        QVERIFY(!findSession(e.recording(), SessionId{77}).value());
    }
};

QTEST_APPLESS_MAIN(TstCriticalPath)

}  // namespace tst_critical_path

#include "tst_critical_path.moc"
