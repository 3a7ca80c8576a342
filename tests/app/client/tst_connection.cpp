// Tests the list of saved ZooKeeper connections.
#include <QSettings>
#include <QTest>

#include "app/client/saved_connection.h"
#include "tests/support/temporary_settings.h"

namespace tst_connection {

using namespace qs;
using namespace qs::client;
using namespace Qt::StringLiterals;

class TestConnection : public QObject {
    Q_OBJECT
private slots:
    void listsMostRecentFirstAndKeepsNamedEntries() {
        const TlsFiles tls{true, u"ca.pem"_s, u"own.pem"_s, u"own.key"_s, false};
        saveConnection({u"a:1"_s, u"Production"_s, SavedConnection::Color::Red, tls});
        for (int i = 0; i < 20; ++i)
            saveConnection({u"host:%1"_s.arg(i + 1)});

        const QList<SavedConnection> saved = savedConnections();
        QCOMPARE(saved.size(), 11);
        QCOMPARE(saved.first().address, u"host:20"_s);

        const SavedConnection found = connectionFor(u"a:1"_s);
        QCOMPARE(found.title(), u"Production"_s);
        QVERIFY(found.color == SavedConnection::Color::Red);
        QVERIFY(found.tls == tls);

        saveConnection({u"a:1"_s, u"Test"_s});
        QCOMPARE(savedConnections().size(), 11);
        QCOMPARE(savedConnections().first().title(), u"Test"_s);

        forgetConnection(u"a:1"_s);
        QCOMPARE(connectionFor(u"a:1"_s).title(), u"a:1"_s);
    }

private:
    test::TemporarySettings m_settings;
};

QTEST_GUILESS_MAIN(TestConnection)

}  // namespace tst_connection

#include "tst_connection.moc"
