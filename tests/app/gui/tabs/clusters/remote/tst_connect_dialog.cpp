// Tests the Connect to ZooKeeper dialog.
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

#include "app/gui/tabs/clusters/remote/connect_dialog.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/widgets.h"

namespace tst_connect_dialog {

using namespace qs;
using namespace qs::client;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestConnectDialog : public QObject {
    Q_OBJECT
private slots:
    void rejectsInvalidAddress() {
        ConnectDialog dialog;
        auto& connect = test::child<QPushButton>(dialog, "attachConnect");
        QVERIFY(!connect.isEnabled());
        QVERIFY(problem(dialog).isEmpty());

        dialog.setConnection({u"a:1; b:2"_s});
        QVERIFY(!connect.isEnabled());
        QVERIFY(problem(dialog).contains(u"comma"_s));

        dialog.setConnection({u"a:1,b:2"_s});
        QVERIFY(connect.isEnabled());
        QVERIFY(problem(dialog).isEmpty());
    }

    /// The dialog stays open and keeps the input. Nothing is saved.
    void rejectsMissingTlsFile() {
        ConnectDialog dialog;
        dialog.open();
        dialog.setConnection({u"a:1"_s, u"Production"_s, SavedConnection::Color::Red, {true, u"none.pem"_s, {}, {}}});
        dialog.accept();
        QVERIFY(dialog.isVisible());
        QVERIFY(problem(dialog).startsWith(u"none.pem"_s));
        QVERIFY(savedConnections().isEmpty());
    }

    void remembersLastConnection() {
        ConnectDialog dialog;
        dialog.setConnection({u"a:1"_s, u"Production"_s, SavedConnection::Color::Red});
        dialog.accept();
        QCOMPARE(dialog.result(), int(QDialog::Accepted));

        ConnectDialog next;
        QCOMPARE(next.connection().title(), u"Production"_s);
    }

    void typedAddressRestoresItsConnection() {
        saveConnection({u"a:1,b:1/app"_s, u"Production, EU"_s, SavedConnection::Color::Red});
        saveConnection({u"c:1"_s, u"Staging"_s});
        ConnectDialog dialog;
        QTest::keyClicks(&test::child<QLineEdit>(dialog, "attachAddress"), u"a:1,b:1/app"_s);
        QCOMPARE(dialog.connection().shortTitle(), u"Production, EU"_s);
        QCOMPARE(SavedConnection{dialog.connection().address}.shortTitle(), u"a:1/app"_s);
    }

private:
    static QString problem(const QDialog& dialog) { return test::child<QLabel>(dialog, "dialogError").text(); }

    test::TemporarySettings m_settings;
};

QTEST_MAIN(TestConnectDialog)

}  // namespace tst_connect_dialog

#include "tst_connect_dialog.moc"
