// Tests for ChannelReader, which parses a replica's control channel. It returns statuses and command counts in order,
// however the stream is split, and rejects anything else.
#include <QTest>

#include "engine/server/control/channel.h"

namespace tst_channel {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::control;

namespace {

const Status Leads{trace::Role::Leading, trace::Phase::Broadcast, NodeId{3}, Epoch{2}, Zxid::of(Epoch{2}, 17), true};

std::string sampleStream() {
    return toLine(Status{}) + '\n' + formatDoneLine(3) + '\n' + toLine(Leads) + '\n' +
           formatDoneLine(18446744073709551615U) + '\n';
}

struct Messages {
    std::vector<Status> statuses;
    std::vector<std::uint64_t> done;
    QString problem;

    void take(ChannelReader& reader) {
        for (;;) {
            const auto message = reader.next();
            if (!message) problem = QString::fromStdString(message.error().message());
            if (!message || !*message) return;
            if (const auto* status = std::get_if<Status>(&**message)) statuses.push_back(*status);
            if (const auto* d = std::get_if<ChannelReader::CommandsCompleted>(&**message))
                done.push_back(d->commandCount);
        }
    }
};

}  // namespace

class TestChannel : public QObject {
    Q_OBJECT
private slots:
    void parsesStreamSplitAtAnyByte() {
        const std::string bytes = sampleStream();
        for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
            ChannelReader reader;
            Messages messages;
            for (const std::string& part : {bytes.substr(0, cut), bytes.substr(cut)}) {
                reader.feed(part);
                messages.take(reader);
            }
            QCOMPARE(messages.problem, QString());
            QVERIFY(messages.statuses == (std::vector<Status>{Status{}, Leads}));
            QVERIFY(messages.done == (std::vector<std::uint64_t>{3, 18446744073709551615U}));
        }
    }

    void rejectsInvalidInput_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("problem");
        QTest::newRow("word") << QByteArray("hello\n") << u"expected a role, found \"hello\""_s;
        QTest::newRow("count") << QByteArray("DONE 18446744073709551616\n")
                               << u"expected a command count, found \"18446744073709551616\""_s;
        QTest::newRow("endless") << QByteArray(2000, 'x') << u"line too long"_s;
    }
    void rejectsInvalidInput() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, problem);
        ChannelReader reader;
        reader.feed(bytes.toStdString());
        Messages messages;
        messages.take(reader);
        QCOMPARE(messages.problem, problem);
    }
};

QTEST_APPLESS_MAIN(TestChannel)

}  // namespace tst_channel

#include "tst_channel.moc"
