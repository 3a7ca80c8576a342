// Tests parseExtraConfig(): which lines a user may add to zoo.cfg, and how they affect the server timeouts.
#include <QTest>

#include "app/backend/local/extra_config.h"

namespace tst_extra_config {

using namespace qs;
using namespace qs::app;
using namespace Qt::StringLiterals;

class TstExtraConfig : public QObject {
    Q_OBJECT
private slots:
    void emptyConfigKeepsDefaults() {
        const auto lines = parseExtraConfig({});
        QVERIFY(lines.ok());
        QVERIFY(lines->warnings.isEmpty());
        QCOMPARE(lines->limits.tick.ms(), TimeLimits{}.tick.ms());
        QCOMPARE(lines->limits.initLimit, TimeLimits{}.initLimit);
        QCOMPARE(lines->limits.syncLimit, TimeLimits{}.syncLimit);
    }

    void overridesTimeouts() {
        const auto lines = parseExtraConfig(u"# slower\nzookeeper.tickTime = 2000\nsyncLimit=7\nmaxClientCnxns=5"_s);
        QVERIFY2(lines.ok(), lines.ok() ? "" : lines.error().message().c_str());
        QCOMPARE(lines->limits.tick.ms(), 2000);
        QCOMPARE(lines->limits.syncLimit, 7);
        QCOMPARE(lines->limits.initLimit, TimeLimits{}.initLimit);
        QVERIFY(lines->warnings.isEmpty());
    }

    void warnsAboutUnknownKey() {
        const auto lines = parseExtraConfig(u"snapCount=100\nsnapcount=100"_s);
        QVERIFY(lines.ok());
        QCOMPARE(lines->warnings, QStringList{u"extra config:2: snapcount is an unknown key and is ignored"_s});
    }

    void rejectsInvalidLine_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("data") << u"\ndataDir=/d"_s
                              << u"extra config:2: dataDir is managed by Quorumscope and cannot be overridden"_s;
        QTest::newRow("port") << u"clientPort=1"_s << u"extra config:1: clientPort is managed"_s;
        QTest::newRow("as a system property")
            << u"zookeeper.dataDir=/d"_s << u"extra config:1: zookeeper.dataDir is managed"_s;
        QTest::newRow("server") << u"a=b\nserver.4=h:1:2"_s << u"extra config:2: server.4 is managed"_s;
        QTest::newRow("value") << u"tickTime=soon"_s << u"extra config:1: "_s;
    }
    void rejectsInvalidLine() {
        QFETCH(QString, text);
        QFETCH(QString, expectedError);
        const auto lines = parseExtraConfig(text);
        QVERIFY(!lines.ok());
        QVERIFY2(QString::fromStdString(lines.error().message()).startsWith(expectedError),
                 lines.error().message().c_str());
    }
};

QTEST_GUILESS_MAIN(TstExtraConfig)

}  // namespace tst_extra_config

#include "tst_extra_config.moc"
