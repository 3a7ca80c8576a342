// Tests for TraceQueue, with a writer and a reader that share the file as a server and its supervisor do.
#include <sys/stat.h>
#include <unistd.h>

#include <QTest>

#include "engine/server/control/trace_queue.h"

namespace tst_trace_queue {

using namespace qs;
using namespace qs::control;

namespace {

using Frames = std::vector<std::string>;

Frames readFrames(TraceQueue& queue, std::size_t enoughBytes = SIZE_MAX) {
    Frames out;
    queue.read(enoughBytes, [&out](std::string_view frame) { out.emplace_back(frame); });
    return out;
}

}  // namespace

class TestTraceQueue : public QObject {
    Q_OBJECT
private slots:
    void framesOutliveTheirWriter() {
        const auto reader = TraceQueue::create().value();
        const Frames frames{"a", std::string(200'000, 'b'), std::string("c\0d", 3)};
        for (const std::string& frame : frames)
            QVERIFY(TraceQueue(::dup(reader->descriptor())).append(frame).ok());
        QVERIFY(readFrames(*reader) == frames);
    }

    void incompleteFrameIsNotDelivered() {
        const auto reader = TraceQueue::create().value();
        TraceQueue writer(::dup(reader->descriptor()));
        QVERIFY(writer.append("whole").ok());
        QVERIFY(writer.append("cut short").ok());
        QCOMPARE(::ftruncate(writer.descriptor(), static_cast<off_t>(writer.writtenBytes() - 1)), 0);
        QVERIFY(readFrames(*reader) == Frames{"whole"});
    }

    void writerSeesProgressAndReaderFreesMemory() {
        constexpr std::size_t FrameBytes = 1'000'000;
        constexpr std::size_t FrameCount = 20;
        const auto reader = TraceQueue::create().value();
        TraceQueue writer(::dup(reader->descriptor()));
        for (std::size_t i = 0; i < FrameCount; ++i)
            QVERIFY(writer.append(std::string(FrameBytes, 'x')).ok());
        QCOMPARE(writer.readBytes(), std::uint64_t{0});

        QCOMPARE(readFrames(*reader, 1).size(), 1UZ);
        QVERIFY(writer.readBytes() > FrameBytes);
        QVERIFY(writer.readBytes() < 2 * FrameBytes);
        QCOMPARE(readFrames(*reader).size(), FrameCount - 1);
        QCOMPARE(writer.readBytes(), writer.writtenBytes());

        struct stat file {};
        QCOMPARE(::fstat(writer.descriptor(), &file), 0);
        QVERIFY(static_cast<std::size_t>(file.st_blocks) * 512 < FrameCount * FrameBytes / 4);
    }
};

QTEST_APPLESS_MAIN(TestTraceQueue)

}  // namespace tst_trace_queue

#include "tst_trace_queue.moc"
