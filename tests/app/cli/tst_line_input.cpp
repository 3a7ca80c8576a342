// Tests LineInput with a pipe: complete, fragmented, unterminated and overlong lines.
#include <sys/ioctl.h>
#include <unistd.h>

#include <QSignalSpy>
#include <QTest>

#include "app/cli/line_input.h"

namespace tst_line_input {

using namespace qs::app;

class LineInputTest : public QObject {
    Q_OBJECT

    int m_pipe[2] = {-1, -1};

    void write(const QByteArray& bytes) {
        QCOMPARE(::write(m_pipe[1], bytes.constData(), static_cast<size_t>(bytes.size())), ssize_t{bytes.size()});
    }
    bool isDrained() const {
        int unread = 0;
        return ::ioctl(m_pipe[0], FIONREAD, &unread) == 0 && unread == 0;
    }
    void closeWriter() {
        ::close(m_pipe[1]);
        m_pipe[1] = -1;
    }

private slots:
    void init() { QCOMPARE(::pipe(m_pipe), 0); }
    void cleanup() {
        ::close(m_pipe[0]);
        if (m_pipe[1] >= 0) ::close(m_pipe[1]);
    }

    void splitsInputIntoLines() {
        LineInput input(m_pipe[0]);
        QSignalSpy lines(&input, &LineInput::lineRead);
        write("kill 1\r\n\nstatus\n");
        QTRY_COMPARE(lines.size(), 3);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("kill 1"));
        QCOMPARE(lines[1][0].toByteArray(), QByteArray(""));
        QCOMPARE(lines[2][0].toByteArray(), QByteArray("status"));
    }

    void reassemblesFragmentedLine() {
        LineInput input(m_pipe[0]);
        QSignalSpy lines(&input, &LineInput::lineRead);
        write("sta");
        QTRY_VERIFY(isDrained());
        QVERIFY(lines.isEmpty());
        write("tus\nki");
        QTRY_COMPARE(lines.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("status"));
    }

    void emitsUnterminatedLastLine() {
        LineInput input(m_pipe[0]);
        QSignalSpy lines(&input, &LineInput::lineRead);
        QSignalSpy ended(&input, &LineInput::ended);
        write("quit");
        closeWriter();
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(lines.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("quit"));
        input.setEnabled(true);  // does not emit ended() again
        QTest::qWait(20);
        QCOMPARE(ended.size(), 1);
    }

    void skipsAndReportsOverlongLine() {
        LineInput input(m_pipe[0]);
        QSignalSpy lines(&input, &LineInput::lineRead);
        QSignalSpy overlong(&input, &LineInput::lineTooLong);
        const QByteArray piece(LineInput::MaxLineBytes / 2, 'x');
        for (int i = 0; i < 6; ++i) {
            write(piece);
            QTRY_VERIFY(isDrained());  // Writing to a full pipe would block forever.
        }
        write("\nstatus\n");
        QTRY_COMPARE(lines.size(), 1);
        QCOMPARE(overlong.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("status"));
    }

    void disabledInputWaits() {
        LineInput input(m_pipe[0]);
        QSignalSpy lines(&input, &LineInput::lineRead);
        input.setEnabled(false);
        write("status\n");
        QTest::qWait(50);
        QVERIFY(lines.isEmpty());
        input.setEnabled(true);
        QTRY_COMPARE(lines.size(), 1);
    }
};

QTEST_GUILESS_MAIN(LineInputTest)

}  // namespace tst_line_input

#include "tst_line_input.moc"
