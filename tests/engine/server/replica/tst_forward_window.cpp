// Tests the limit on the requests that a ZAB learner has in flight.
#include <QTest>

#include "engine/server/replica/forward_window.h"

namespace tst_forward_window {

using namespace qs;

/// Returns the packets that may be sent now: "w" for a write, "s" for a sync and "r" for a REVALIDATE.
std::string takeAll(replica::ForwardWindow& window) {
    std::string out;
    while (const auto packet = window.takeNext(2000)) {
        const auto* request = std::get_if<zab::Request>(&*packet);
        out += !request ? 'r' : std::holds_alternative<zab::SyncRequest>(request->op) ? 's' : 'w';
    }
    return out;
}

zab::Request write(std::size_t bytes) {
    return {SessionId{1}, 1, tree::WriteRequest{tree::SetDataRequest{"/a", tree::Data(std::string(bytes, 'x'))}}, {}};
}

class TestForwardWindow : public QObject {
    Q_OBJECT

private slots:
    void waitsForMarkerAndKeepsOrder() {
        replica::ForwardWindow window;
        window.add(zab::Request{SessionId{1}, 1, zab::SyncRequest{}, {}});
        for (int i = 0; i < 5; ++i)
            window.add(write(600));
        window.add(zab::Revalidate{SessionId{1}, 4000, std::nullopt});
        QCOMPARE(takeAll(window), "swwswws");
        QVERIFY(!window.onSyncResponse());
        QCOMPARE(takeAll(window), "");
        QVERIFY(window.onSyncResponse());
        QCOMPARE(takeAll(window), "wr");
    }

    void sendsWriteThatExceedsWindow() {
        replica::ForwardWindow window;
        window.add(write(10'000));
        QCOMPARE(takeAll(window), "ws");
    }
};

QTEST_APPLESS_MAIN(TestForwardWindow)

}  // namespace tst_forward_window

#include "tst_forward_window.moc"
