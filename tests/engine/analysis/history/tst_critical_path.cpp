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
struct EnsembleWithClient : test::DiagnosedEnsemble {
    explicit EnsembleWithClient(Protocol protocol) : DiagnosedEnsemble({.protocol = protocol}, 4s) {
        execute(fmt::format("client ann at {}", near));
        execute("client ann: create /a x");
        pass(1s);
    }

    std::vector<TracedRequest> requests() {
        std::vector<TracedRequest> out;
        RequestScanner scanner([&out](TracedRequest ended) { out.push_back(std::move(ended)); });
        QS_CHECK(RecordingCursor().read(recording(), scanner).ok());
        out.insert(out.end(), scanner.pendingRequests().begin(), scanner.pendingRequests().end());
        return out;
    }
    RequestTimeline lastTimeline() { return timelineOf(requests().back(), recording()).value(); }

    const std::vector<NodeId> followers = simulator.membership().voters.without(NodeSet::of(leader())).nodes();
    const NodeId near = followers.front();  ///< The follower that the client is connected to.
    const NodeId far = followers.back();
};

}  // namespace

class TestCriticalPath : public QObject {
    Q_OBJECT
private slots:
    void writeTakesFourMessagesAndOneFsync_data() { test::addProtocolRows(); }
    void writeTakesFourMessagesAndOneFsync() {
        QFETCH(Protocol, protocol);
        EnsembleWithClient ensemble(protocol);
        ensemble.execute(fmt::format("delay {}->{} 30ms", ensemble.far, ensemble.leader()));
        ensemble.execute("client ann: set /a y");
        ensemble.pass(1s);

        const RequestTimeline timeline = ensemble.lastTimeline();
        std::vector<std::pair<StepKind, NodeId>> steps;
        for (const PathStep& step : timeline.steps)
            steps.emplace_back(step.kind, step.node);
        const decltype(steps) expected{{StepKind::Message, ensemble.near},
                                       {StepKind::Message, ensemble.leader()},
                                       {StepKind::Fsync, ensemble.near},
                                       {StepKind::Message, ensemble.near},
                                       {StepKind::Message, ensemble.leader()}};
        QVERIFY(steps == expected);

        QCOMPARE(timeline.request.client.name, std::string("ann"));
        QCOMPARE(timeline.fsyncs.size(), 3UZ);
        for (const ReplicaFsync& fsync : timeline.fsyncs) {
            QCOMPARE(fsync.isCritical, fsync.step.node == ensemble.near);
            QCOMPARE(fsync.isInQuorum, fsync.step.node != ensemble.far);
        }
    }

    /// The second write shares its fsync with the third, whose records the acknowledgment names as its cause.
    void followsItsOwnWriteThroughABatch_data() { test::addProtocolRows(); }
    void followsItsOwnWriteThroughABatch() {
        QFETCH(Protocol, protocol);
        EnsembleWithClient ensemble(protocol);
        ensemble.execute("disk all slow 400ms");
        for (const auto pause : {20ms, 200ms, 3000ms}) {
            ensemble.execute("client ann: set /a y");
            ensemble.pass(pause);
        }

        const std::vector<TracedRequest> requests = ensemble.requests();
        const RequestTimeline timeline = timelineOf(requests.at(requests.size() - 2), ensemble.recording()).value();
        // A Raft leader with an unanswered AppendEntries sends further entries with its next heartbeat.
        VirtualTime otherTime;
        for (const PathStep& step : timeline.steps)
            if (step.kind != StepKind::Fsync && step.kind != StepKind::Timer) otherTime = otherTime + step.duration();
        QVERIFY(timeline.request.latency > VirtualTime::ofMs(600));
        QVERIFY(otherTime < VirtualTime::ofMs(100));
    }

    void stepsAddUpToTheLatency_data() { test::addProtocolRows(); }
    void stepsAddUpToTheLatency() {
        QFETCH(Protocol, protocol);
        EnsembleWithClient ensemble(protocol);
        ensemble.execute("client bob at all");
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
            (void)ensemble.tryExecute(i % 40 == 39 ? faults[rng.uniformBelow(faults.size())]
                                                   : commands[rng.uniformBelow(commands.size())]);
            ensemble.pass(rng.uniformBetween(0, 60) * 1ms);
        }

        const std::vector<TracedRequest> requests = ensemble.requests();
        QVERIFY(requests.size() > 500);
        for (const TracedRequest& request : requests) {
            VirtualTime reached = request.receivedAt;
            const RequestTimeline timeline = timelineOf(request, ensemble.recording()).value();
            for (const PathStep& step : timeline.steps) {
                QCOMPARE(step.start.us, reached.us);
                QVERIFY(step.end >= step.start);
                reached = step.end;
            }
            QCOMPARE((reached - request.receivedAt).us, request.latency.us);
        }
    }

    void requestWithoutResponseIsPendingOrAborted() {
        EnsembleWithClient ensemble(Protocol::Zab);
        ensemble.execute("disk all hold");
        ensemble.execute("client ann: set /a y");
        ensemble.pass(700ms);
        QVERIFY(ensemble.requests().back().end == RequestEnd::Pending);
        QVERIFY(ensemble.requests().back().latency > VirtualTime::ofMs(600));

        ensemble.execute(fmt::format("kill {}", ensemble.near));
        const RequestTimeline timeline = ensemble.lastTimeline();
        QVERIFY(timeline.request.end == RequestEnd::Aborted);
        QCOMPARE(timeline.steps.size(), 1UZ);
    }

    void findsTransactionsAndSessionsInAnySegment() {
        EnsembleWithClient ensemble(Protocol::Zab);
        for (int i = 0; i < 3000; ++i) {
            ensemble.execute("client ann: set /a y");
            ensemble.pass(5ms);
        }
        ensemble.execute("client ann: close");
        ensemble.pass(1s);
        QVERIFY(ensemble.recording().lastSegment() >= 2);

        const std::vector<TracedRequest> requests = ensemble.requests();
        for (std::size_t i = 0; i < requests.size(); i += 599) {
            const std::optional<TracedTxn> found = findTxn(ensemble.recording(), requests[i].zxid).value();
            QVERIFY(found);
            QVERIFY(found->request);
            QCOMPARE(found->request->callSeq, requests[i].callSeq);
            QCOMPARE(found->client.name, std::string("ann"));
        }
        QVERIFY(!findTxn(ensemble.recording(), Zxid::of(Epoch{9}, 1)).value());

        const std::optional<TracedSession> session =
            findSession(ensemble.recording(), requests.front().session).value();
        QVERIFY(session);
        QVERIFY(session->end == SessionEnd::Closed);
        QCOMPARE(session->requestCount, requests.size());
        QVERIFY(!findSession(ensemble.recording(), SessionId{77}).value());
    }
};

QTEST_APPLESS_MAIN(TestCriticalPath)

}  // namespace tst_critical_path

#include "tst_critical_path.moc"
