// Tests which messages wait for a persist, and the order in which they are sent.
#include <QTest>

#include "engine/protocols/common/outbox.h"

namespace tst_outbox {

using namespace qs;
using namespace qs::protocols;

class TestOutbox : public QObject {
    Q_OBJECT

private:
    using Sends = std::vector<std::pair<int, int>>;  ///< receiver and message

    Outbox<int> m_outbox;
    Sends m_sent;

    void send(int to, std::uint32_t connection, std::uint64_t afterPersist, int message) {
        m_outbox.send({NodeId{static_cast<std::uint8_t>(to)}, connection, afterPersist, message}, transmit());
    }
    void persisted(std::uint64_t id) { m_outbox.onPersisted(id, transmit()); }
    std::function<void(const Send<int>&)> transmit() {
        return [this](const Send<int>& s) { m_sent.emplace_back(s.to.value, s.message); };
    }
    Sends sent() { return std::exchange(m_sent, {}); }

private slots:
    void init() { m_outbox = {}; }

    void waitsForThePersist() {
        send(1, 1, 0, 10);
        send(1, 1, 2, 11);
        QCOMPARE(sent(), (Sends{{1, 10}}));
        persisted(1);
        QCOMPARE(sent(), Sends{});
        persisted(2);
        QCOMPARE(sent(), (Sends{{1, 11}}));
        send(1, 1, 2, 12);
        QCOMPARE(sent(), (Sends{{1, 12}}));
    }

    void preservesPerConnectionOrder() {
        persisted(1);
        send(1, 1, 2, 10);
        send(1, 1, 1, 11);
        send(1, 2, 1, 20);
        send(2, 3, 1, 30);
        QCOMPARE(sent(), (Sends{{1, 20}, {2, 30}}));
        persisted(2);
        QCOMPARE(sent(), (Sends{{1, 10}, {1, 11}}));
    }

    void messageThatNeedsNoPersistOvertakes() {
        send(1, 1, 1, 10);
        send(1, 1, 0, 11);
        QCOMPARE(sent(), (Sends{{1, 11}}));
    }

    void dropsMessagesQueuedForClosedConnection() {
        send(1, 1, 1, 10);
        send(1, 2, 1, 20);
        m_outbox.onClosed(NodeId{1}, 1);
        persisted(1);
        QCOMPARE(sent(), (Sends{{1, 20}}));
    }
};

QTEST_APPLESS_MAIN(TestOutbox)

}  // namespace tst_outbox

#include "tst_outbox.moc"
