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

    void parsesAndFormatsDurations() {
        QCOMPARE(parseDuration("3s")->us, 3000000);
        QCOMPARE(parseDuration("24000ms")->us, 24000000);
        QCOMPARE(parseDuration("7us")->us, 7);
        for (const char* bad :
             {"", "3", "s", "-1s", "1.5s", "3m", "3 s", "999999999999999999s", "86400001s", "99999999999999999999us"}) {
            QVERIFY2(!parseDuration(bad), bad);
        }
        for (const std::int64_t us : {1LL, 999LL, 1000LL, 1500000LL, 86400000000LL, 86399999999999LL, 86400000000000LL})
            QCOMPARE(parseDuration(formatDuration(VirtualTime{us})).value_or(VirtualTime{}).us, us);
    }
};

QTEST_APPLESS_MAIN(TestVirtualTime)

}  // namespace tst_virtual_time

#include "tst_virtual_time.moc"
