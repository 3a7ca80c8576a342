// Tests that FrameReader handles a stream split at any byte and enforces the frame size limit. Also tests which
// four-letter words are recognized.
#include <QTest>
#include <algorithm>
#include <limits>

#include "engine/zookeeper/codec/frame.h"
#include "tests/engine/zookeeper/codec/captured.h"
#include "tests/support/cpu_clock.h"

namespace tst_frame {

using namespace qs::codec;

class TestFrame : public QObject {
    Q_OBJECT

private slots:
    void parsesStreamSplitAtAnyByte() {
        const std::string stream = captured::frame("first") + captured::frame("") + captured::frame("third");
        for (std::size_t cut = 0; cut <= stream.size(); ++cut) {
            FrameReader r;
            std::vector<std::string> got;
            for (const auto part : {std::string_view(stream).substr(0, cut), std::string_view(stream).substr(cut)}) {
                r.feed(part);
                while (auto payload = r.next())
                    got.push_back(*payload);
            }
            QVERIFY((got == std::vector<std::string>{"first", "", "third"}));
            QVERIFY(r.bufferedBytes().empty());
            QVERIFY(!r.isBroken());
        }
    }

    void bufferedReturnsUnconsumedBytes() {
        FrameReader r;
        r.feed(captured::frame("one") + captured::frame("two") + "th");
        QCOMPARE(r.bufferedBytes().size(), 16UZ);
        QCOMPARE(r.next().value(), std::string("one"));
        QCOMPARE(r.bufferedBytes(), captured::frame("two") + "th");
        QCOMPARE(r.next().value(), std::string("two"));
        QVERIFY(!r.next());
        QCOMPARE(r.bufferedBytes(), std::string("th"));
    }

    void enforcesMaxFrameSize() {
        FrameReader r;
        r.feed(captured::frame(std::string(MaxRequestFrameBytes, 'x')));
        QCOMPARE(r.next().value().size(), MaxRequestFrameBytes);
        r.feed(captured::bytes("00100000"));  // rejected before any of the payload arrives
        QVERIFY(!r.next());
        QVERIFY(r.isBroken());
    }

    void enforcesCustomLimit() {
        FrameReader r(3);
        r.feed(captured::frame("abc") + captured::frame("abcd"));
        QVERIFY(r.next().has_value());
        QVERIFY(!r.next());
        QVERIFY(r.isBroken());
    }

    void negativeLengthIsPermanentError() {
        for (const char* length : {"ffffffff", "fffffffe", "80000000"}) {
            FrameReader r;
            r.feed(captured::bytes(length));
            QVERIFY(!r.next());
            QVERIFY(r.isBroken());
            r.feed(captured::frame("good"));
            QVERIFY(!r.next());
            QVERIFY(r.isBroken());
            QCOMPARE(r.bufferedBytes().size(), 4UZ);  // the reader buffers nothing more after an error
        }
    }

    void returnsFramesBeforeInvalidLength() {
        FrameReader r;
        r.feed(captured::frame("good") + captured::bytes("fffffffe"));
        QCOMPARE(r.next().value(), std::string("good"));
        QVERIFY(!r.isBroken());
        QVERIFY(!r.next());
        QVERIFY(r.isBroken());
    }

    void manySmallFramesInOneReadAreNotQuadratic() {
        const auto fastest = [](int count) {
            std::string stream;
            for (int i = 0; i < count; ++i)
                stream += captured::frame("12345678");
            double out = std::numeric_limits<double>::max();
            for (int times = 0; times < 3; ++times) {
                FrameReader r;
                r.feed(stream);
                int frames = 0;
                const double begun = qs::test::cpuMs();
                while (r.next())
                    ++frames;
                out = std::min(out, qs::test::cpuMs() - begun);
                if (frames != count) qFatal("frames are missing");
            }
            return out;
        };
        QVERIFY(fastest(200'000) < 150 * fastest(10'000));  // a quadratic reader would take 400 times as long
    }

    void recognizesFourLetterWords() {
        for (const char* word : {"ruok", "srvr", "mntr", "stat", "isro", "stmk"})
            QVERIFY(isFourLetterWord(word));
        for (const auto other : {std::string_view("RUOK"), std::string_view("ruo"), std::string_view("ruok\n"),
                                 std::string_view(""), std::string_view("\0\0\0\x2d", 4)}) {
            QVERIFY(!isFourLetterWord(other));
        }
    }
};

QTEST_APPLESS_MAIN(TestFrame)

}  // namespace tst_frame

#include "tst_frame.moc"
