// Tests for formatting and parsing a replica's control commands, including the errors for invalid lines.
#include <QTest>

#include "engine/server/control/control_command.h"

namespace tst_control_command {

using namespace qs;
using namespace qs::control;

class TestControlCommand : public QObject {
    Q_OBJECT
private slots:
    void roundTrips() {
        const std::vector<std::pair<ControlCommand, std::string>> commands{
            {CutLink{NodeId{3}, true, true}, "cut 3 in"},
            {CutLink{NodeId{3}, false, true}, "cut 3 out"},
            {CutLink{NodeId{1}, true, false}, "heal 1 in"},
            {DelayLink{NodeId{2}, VirtualTime::ofMs(20)}, "delay 2 20000"},
            {DelayLink{NodeId{2}, {}}, "delay 2 0"},
            {ResetLink{NodeId{63}}, "reset 63"},
            {ExpireSession{SessionId{0x1234}}, "expire 0x1234"},
            {DropClient{SessionId{0x1234}}, "drop 0x1234"},
            {SetClientFault{SessionId{0x1234}, true, {}}, "client 0x1234 cut 0"},
            {SetClientFault{SessionId{0x1234}, false, VirtualTime::ofMs(20)}, "client 0x1234 open 20000"},
            {SetDiskFault{FaultKind::DiskFull}, "disk full"},
            {SetDiskFault{FaultKind::DiskNoFiles}, "disk nofiles"},
            {SetDiskFault{FaultKind::DiskSlow, VirtualTime{50}}, "disk slow 50"},
            {SetDiskFault{FaultKind::Disk}, "disk ok"},
            {SetReadTracing{true}, "trace full"},
            {SetReadTracing{false}, "trace protocol"},
            {Barrier{}, "barrier"},
        };
        for (const auto& [command, line] : commands) {
            QCOMPARE(toLine(command), line);
            const auto read = parseControlCommand(line);
            QVERIFY2(read.ok(), line.c_str());
            QVERIFY(*read == command);
        }
    }

    void rejectsInvalidCommand_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char* line, const char* problem) { QTest::newRow(line) << line << problem; };
        row("", "expected a control command, found \"\"");
        row("kill 1", "expected a control command, found \"kill\"");
        row("cut 0 in", "expected a server ID, found \"0\"");
        row("cut 64 in", "expected a server ID, found \"64\"");
        row("client 0x1 shut 0", "expected open or cut, found \"shut\"");
        row("cut 1", "expected in or out, found \"\"");
        row("cut 1 in out", "expected end of line, found \"out\"");
        row("delay 1 -5", "expected a delay in microseconds, found \"-5\"");
        row("disk lying", "expected a disk state, found \"lying\"");
        row("disk slow", "expected a delay in microseconds, found \"\"");
        row("disk slow -1", "expected a delay in microseconds, found \"-1\"");
    }
    void rejectsInvalidCommand() {
        QFETCH(QString, line);
        QFETCH(QString, problem);
        const auto read = parseControlCommand(line.toStdString());
        QVERIFY(!read.ok());
        QCOMPARE(QString::fromStdString(read.error().message()), problem);
    }
};

QTEST_APPLESS_MAIN(TestControlCommand)

}  // namespace tst_control_command

#include "tst_control_command.moc"
