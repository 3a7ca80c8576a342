// Tests the frames of the control channel. Reports arrive in order, however the stream is split, and anything else is
// rejected.
#include <QTest>

#include "engine/server/control/channel.h"

namespace tst_channel {

using namespace Qt::StringLiterals;
using namespace qs;
using namespace qs::control;

namespace {

const Status Leads{trace::Role::Leading, trace::Phase::Broadcast, NodeId{3}, Epoch{2}, Zxid::of(Epoch{2}, 17), true};

std::string sampleStream() {
    return ReportCodec::encode(Status{}) + ReportCodec::encode(CommandsCompleted{3}) + ReportCodec::encode(Leads) +
           ReportCodec::encode(CommandsCompleted{UINT64_MAX});
}

struct Messages {
    std::vector<Status> statuses;
    std::vector<std::uint64_t> done;
    QString problem;

    void take(ReportCodec& reader) {
        for (;;) {
            const auto message = reader.next();
            if (!message) problem = QString::fromStdString(message.error().message());
            if (!message || !*message) return;
            if (const auto* status = std::get_if<Status>(&**message)) statuses.push_back(*status);
            if (const auto* d = std::get_if<CommandsCompleted>(&**message)) done.push_back(d->commandCount);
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
            ReportCodec reader;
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
        QTest::newRow("text") << QByteArray("hello\n") << u"invalid message length"_s;
        QTest::newRow("kind") << QByteArray("\0\0\0\1\x63", 5) << u"byte 0: unknown kind"_s;
        QTest::newRow("surplus") << QByteArray("\0\0\0\2\2\0", 6) << u"byte 0: unexpected bytes after a message"_s;
    }
    void rejectsInvalidInput() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, problem);
        ReportCodec reader;
        reader.feed(bytes.toStdString());
        Messages messages;
        messages.take(reader);
        QCOMPARE(messages.problem, problem);
    }
};

QTEST_APPLESS_MAIN(TestChannel)

}  // namespace tst_channel

#include "tst_channel.moc"
