// Tests that the memory use of a headless run does not grow over time. This covers the simulator, its checkers, the
// trace tables and the command log.
#include <malloc.h>

#include <QTest>

#include "tests/support/driven_run.h"
#include "tests/support/random_run.h"

namespace tst_flat_memory {

using namespace qs;
using namespace qs::backend;

namespace {

/// Calls `action(count)` twice, the first time to warm up. Returns the bytes retained per iteration of the second call.
template <class Act>
double retainedBytes(int count, const Act& action) {
    action(count);
    const std::size_t before = mallinfo2().uordblks;
    action(count);
    return (static_cast<double>(mallinfo2().uordblks) - static_cast<double>(before)) / count;
}

}  // namespace

class TestFlatMemory : public QObject {
    Q_OBJECT
private slots:
    void writesRetainNoMemory() {
        test::DrivenRun run;
        int answered = 0;
        const auto write = [&](int count) {
            for (int wanted = answered + count; answered < wanted;) {
                for (int i = 0; i < 100; ++i)
                    run.execute("client a: set /x hello");
                run.pass(100ms);
                QVERIFY(run.takeBatch().violations.empty());
                for (const client::ResponseWithClientName& answer : run.takeResponses())
                    answered += answer.error == tree::ErrorCode::Ok ? 1 : 0;
            }
        };

        run.pass(3s);
        run.execute("client a at all");
        run.execute("client a: create /x 1");

        const double bytes = retainedBytes(15'000, write);
        QVERIFY2(bytes < 20, qPrintable(QStringLiteral("%1 bytes per write").arg(bytes)));
    }

    /// Models clients such as health checks, which connect and disconnect without sending requests.
    void sessionsRetainNoMemory() {
        const std::string closeSession = test::frame(test::bigEndian(1, 4) + test::bigEndian(0xfffffff5, 4));
        test::DrivenRun run;
        run.pass(3s);
        const ConnectionId connection{1};

        const auto visit = [&](int count) {
            for (int i = 0; i < count; ++i) {
                const NodeId server{static_cast<std::uint8_t>(1 + i % 3)};
                const command::Command commands[] = {command::OpenClientConnection{connection, server},
                                                     command::NameClient{connection, "visitor"},
                                                     command::SendClientBytes{connection, test::handshake()},
                                                     command::SendClientBytes{connection, closeSession}};
                for (const command::Command& each : commands) {
                    QVERIFY(run.execute(each, trace::CommandSource::ExternalClient, false).ok());
                    run.pass(60ms);
                }
                // The server may have closed the connection already.
                (void)run.execute(command::CloseClientConnection{connection}, trace::CommandSource::ExternalClient,
                                  false);
                run.pass(60ms);
                QVERIFY(run.takeBatch().violations.empty());
                run.simulator().takeClientOutput();
            }
        };

        // Each session has two transactions and the tables evict 4096 at a time, so both rounds end at the same fill
        // level.
        const double bytes = retainedBytes(6'144, visit);
        QVERIFY2(bytes < 40, qPrintable(QStringLiteral("%1 bytes per session").arg(bytes)));
    }
};

QTEST_GUILESS_MAIN(TestFlatMemory)

}  // namespace tst_flat_memory

#include "tst_flat_memory.moc"
