// Tests TraceFile, which writes the recording of the --recording option.
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

#include "app/backend/recording_files/recording_files.h"
#include "app/backend/recording_files/trace_file.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/recordings.h"

namespace tst_trace_file {

using namespace qs;
using namespace qs::backend;

class TestTraceFile : public QObject {
    Q_OBJECT
private slots:
    /// The file is readable at every moment, and has the newest records.
    void staysWithinItsLimit() {
        constexpr qint64 Limit = 8'000;
        const QTemporaryDir directory;
        const QString path = directory.filePath(QStringLiteral("run.qsrec"));
        TraceFile file(path, Limit);
        test::MemoryRecorder run({Membership::ofSize(3, 0)}, 10, file.retainedBytes());
        test::HandwrittenTrace history;

        for (std::uint64_t seq = 1; seq <= 1000; ++seq) {
            history.pass(1ms);
            history.add(1, trace::ServingStopped{});
            run.recorder.append(history.takeBatch());
            QVERIFY(file.write(run.recording));
            QVERIFY(QFileInfo(path).size() <= Limit);
            const trace::Recording saved = openTrace(path).value();
            QCOMPARE(saved.summary(saved.lastSegment()).lastSeq, seq);
        }

        QVERIFY(file.close(run.recording));
        const trace::Recording saved = openTrace(path).value();
        QVERIFY(!saved.problem());
        QVERIFY(saved.summary(0).firstSeq > 1);
        QVERIFY(saved.lastSegment() > 5);
    }
};

QTEST_GUILESS_MAIN(TestTraceFile)

}  // namespace tst_trace_file

#include "tst_trace_file.moc"
