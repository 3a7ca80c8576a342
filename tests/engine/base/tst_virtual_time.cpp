// Tests for formatting and parsing times and durations.
#include <QTest>

#include "engine/base/virtual_time.h"

namespace tst_virtual_time {

using namespace qs;

class TestVirtualTime : public QObject {
    Q_OBJECT
private slots:
    void formatsInstants() {
        QCOMPARE(toString(VirtualTime::ofMs(12345)), std::string("12.345 s"));
        QCOMPARE(toString(VirtualTime::ofMs(-12005)), std::string("-12.005 s"));
        QCOMPARE(toString(VirtualTime::never()), std::string("never"));
    }

    void describesDurations() {
        const std::pair<const char*, const char*> cases[] = {
            {"0s", "0 ms"},      {"20us", "<0.1 ms"},   {"440us", "0.4 ms"}, {"2ms", "2 ms"},
            {"9.96ms", "10 ms"}, {"215.4ms", "215 ms"}, {"999.6ms", "1 s"},  {"1.054s", "1.05 s"},
            {"9s", "9 s"},       {"12.34s", "12.3 s"},  {"59.96s", "1 min"}, {"125s", "2 min 5 s"},
            {"3599.6s", "1 h"},  {"90m", "1 h 30 min"}, {"50h", "2 d 2 h"}};
        for (const auto& [text, expected] : cases)
            QCOMPARE(describeDuration(parseDuration(text).value()), expected);

        QCOMPARE(describeDuration(VirtualTime::ofMs(-1500)), "-1.5 s");
        QCOMPARE(describeDuration(VirtualTime::ofMs(999), SmallestUnit::Second), "0 s");
        QCOMPARE(describeDuration(VirtualTime::ofMs(59'999), SmallestUnit::Second), "59 s");
    }

    void parsesAndFormatsDurations() {
        QCOMPARE(parseDuration("3s")->us, 3000000);
        QCOMPARE(parseDuration("24000ms")->us, 24000000);
        QCOMPARE(parseDuration("7us")->us, 7);
        QCOMPARE(parseDuration("2.5s")->us, 2500000);
        QCOMPARE(parseDuration("2.500 s")->us, 2500000);
        QCOMPARE(parseDuration("2 min")->us, 120000000);
        QCOMPARE(parseDuration("0.25ms")->us, 250);
        QCOMPARE(parseDuration("1.5m")->us, 90000000);
        QCOMPARE(parseDuration("2h")->us, 7200000000);
        QCOMPARE(parseDuration("1000d")->us, MaxParsedDuration.us);
        QCOMPARE(parseDuration("1001d", VirtualTime::never())->ms(), 1001 * 86400000LL);
        for (const char* bad : {"", "3", "s", "-1s", "1.s", ".5s", "1.2.3s", "1.5us", "1000.1d", "3sec", "3  s",
                                "999999999999999999s", "86400001s", "99999999999999999999us"}) {
            QVERIFY2(!parseDuration(bad), bad);
        }
        for (const std::int64_t us : {1LL, 999LL, 1000LL, 1500000LL, 86400000000LL, 86399999999999LL, 86400000000000LL})
            QCOMPARE(parseDuration(formatDuration(VirtualTime{us})).value_or(VirtualTime{}).us, us);
    }
};

QTEST_APPLESS_MAIN(TestVirtualTime)

}  // namespace tst_virtual_time

#include "tst_virtual_time.moc"
