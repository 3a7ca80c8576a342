// Tests AsyncLineReader with a pipe: complete, fragmented, unterminated and overlong lines.
#include <sys/ioctl.h>
#include <unistd.h>

#include <QSignalSpy>
#include <QTest>

#include "app/common/process/async_line_reader.h"
#include "tests/support/waiting.h"

namespace tst_async_line_reader {

using namespace qs;
using namespace qs::process;

class TestAsyncLineReader : public QObject {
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
        AsyncLineReader reader(m_pipe[0]);
        QSignalSpy lines(&reader, &AsyncLineReader::lineRead);
        write("kill 1\r\n\nstatus\n");
        EVENTUALLY_COMPARE(lines.size(), 3);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("kill 1"));
        QCOMPARE(lines[1][0].toByteArray(), QByteArray(""));
        QCOMPARE(lines[2][0].toByteArray(), QByteArray("status"));
    }

    void reassemblesFragmentedLine() {
        AsyncLineReader reader(m_pipe[0]);
        QSignalSpy lines(&reader, &AsyncLineReader::lineRead);
        write("sta");
        EVENTUALLY_VERIFY(isDrained());
        QVERIFY(lines.isEmpty());
        write("tus\nki");
        EVENTUALLY_COMPARE(lines.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("status"));
    }

    void emitsUnterminatedLastLine() {
        AsyncLineReader reader(m_pipe[0]);
        QSignalSpy lines(&reader, &AsyncLineReader::lineRead);
        QSignalSpy ended(&reader, &AsyncLineReader::inputEnded);
        write("quit");
        closeWriter();
        EVENTUALLY_COMPARE(ended.size(), 1);
        QCOMPARE(lines.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("quit"));
        reader.setEnabled(true);            // does not emit inputEnded() again
        QCoreApplication::processEvents();  // The pipe is readable, so an enabled reader would run here.
        QCOMPARE(ended.size(), 1);
    }

    void skipsAndReportsOverlongLine() {
        AsyncLineReader reader(m_pipe[0]);
        QSignalSpy lines(&reader, &AsyncLineReader::lineRead);
        QSignalSpy overlong(&reader, &AsyncLineReader::lineTooLong);
        const QByteArray piece(AsyncLineReader::MaxLineBytes / 2, 'x');
        for (int i = 0; i < 6; ++i) {
            write(piece);
            EVENTUALLY_VERIFY(isDrained());  // Writing to a full pipe would block forever.
        }
        write("\nstatus\n");
        EVENTUALLY_COMPARE(lines.size(), 1);
        QCOMPARE(overlong.size(), 1);
        QCOMPARE(lines[0][0].toByteArray(), QByteArray("status"));
    }

    void disabledReaderWaits() {
        AsyncLineReader reader(m_pipe[0]);
        QSignalSpy lines(&reader, &AsyncLineReader::lineRead);
        reader.setEnabled(false);
        write("status\n");
        QCoreApplication::processEvents();  // The pipe is readable, so an enabled reader would run here.
        QVERIFY(lines.isEmpty());
        reader.setEnabled(true);
        EVENTUALLY_COMPARE(lines.size(), 1);
    }
};

QTEST_GUILESS_MAIN(TestAsyncLineReader)

}  // namespace tst_async_line_reader

#include "tst_async_line_reader.moc"
