// Tests the window that shows a data directory.
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

#include "app/common/save_file.h"
#include "app/gui/tabs/clusters/data_directory/data_directory_window.h"
#include "app/gui/tabs/clusters/data_directory/historical_tree_view.h"
#include "app/gui/views/znodes/browser/history_model.h"
#include "app/gui/views/znodes/browser/path_bar.h"
#include "app/model/znodes/subtree_file.h"
#include "tests/support/data_files.h"
#include "tests/support/temporary_settings.h"
#include "tests/support/waiting.h"
#include "tests/support/widgets.h"

namespace tst_data_directory_window {

using namespace qs;
using namespace qs::model;
using namespace qs::views;
using namespace qs::tabs;
using namespace Qt::StringLiterals;

class TestDataDirectoryWindow : public QObject {
    Q_OBJECT
private slots:
    void init() { m_directory.emplace(); }
    void cleanup() { delete m_window; }

    void findsWhoDeletedAZnode() {
        test::DataFiles server;
        server.writeUpTo(9);
        server.add(tree::DeleteTxn{"/a"});
        save(server, u"data"_s, u"datalog"_s);

        open();
        EVENTUALLY_VERIFY(position().startsWith(u"The tree after zxid 1:10 (0x10000000a) has 4 "));
        QVERIFY(problems().isEmpty());

        emit test::child<PathBar>(*m_window).pathEntered("/a");
        auto& history = test::child<QTreeView>(*m_window, "znodeHistory");
        EVENTUALLY_COMPARE(history.model()->rowCount(), 10);
        QCOMPARE(history.model()->index(0, HistoryModel::Change).data().toString(), u"deleted"_s);
        QCOMPARE(history.model()->index(0, HistoryModel::Author).data().toString(), u"0x100000000000abc"_s);

        history.setCurrentIndex(history.model()->index(1, 0));
        EVENTUALLY_VERIFY(position().startsWith(u"The tree after zxid 1:9 (0x100000009) has 5 "));
        QCOMPARE(history.model()->rowCount(), 10);

        test::child<QLineEdit>(*m_window, "txnFilter").setText(u"delete /a 0x100000000000abc 22:13"_s);
        auto& txns = test::child<QTableView>(*m_window, "directoryTxns");
        EVENTUALLY_COMPARE(txns.model()->rowCount(), 1);
        txns.selectRow(0);
        EVENTUALLY_VERIFY(position().contains(u"1:10"));
    }

    void goesToZxidOutsideTheMemoryBudget() {
        test::DataFiles server;
        server.writeUpTo(6000);
        save(server, {}, {});
        open({1});
        EVENTUALLY_VERIFY(position().contains(u"1:6000"));
        QVERIFY(test::child<QTableView>(*m_window, "directoryTxns").model()->rowCount() < 2000);

        test::enter(test::child<QLineEdit>(*m_window, "goToZxid"), u"0x100000007"_s);
        EVENTUALLY_VERIFY(position().contains(u"1:7 "));
    }

    void exportsASubtreeAsOfAZxid() {
        test::DataFiles server;
        server.writeUpTo(9);
        server.add(tree::DeleteTxn{"/a"});
        save(server, {}, {});

        open();
        EVENTUALLY_VERIFY(position().contains(u"1:10"));

        m_window->goToZxid(Zxid::of(Epoch{1}, 9));
        EVENTUALLY_VERIFY(position().contains(u"1:9 "));

        auto& view = test::child<HistoricalTreeView>(*m_window);
        view.selectPath("/a");
        QFile file(m_directory->filePath(u"a.json"_s));
        view.exportTo(file.fileName());
        EVENTUALLY_VERIFY(file.exists());

        QVERIFY(file.open(QIODevice::ReadOnly));
        const SubtreeFile exported = parseSubtree(file.readAll()).value();
        QCOMPARE(exported.rootPath, "/a");
        QCOMPARE(exported.zxid.counter(), 9U);
    }

    void explainsWhatIsMissing() {
        open();
        EVENTUALLY_VERIFY(problems().startsWith(u"No ZooKeeper snapshots or transaction logs were found"));

        save({}, u"1"_s, u"1"_s);
        open();
        EVENTUALLY_VERIFY(problems().contains(u"dataLogDir"));

        save({}, u"2"_s, u"2"_s);
        open();
        EVENTUALLY_VERIFY(problems().contains(u"different servers"));
    }

private:
    void save(const test::DataFiles& server, const QString& dataDir, const QString& dataLogDir) {
        for (const auto& [name, bytes] : server.files) {
            const QDir directory(m_directory->path() + u'/' + (storage::isLogName(name) ? dataLogDir : dataDir) +
                                 u"/version-2"_s);
            QVERIFY(directory.mkpath(u"."_s));
            QVERIFY(saveFile(directory.filePath(QString::fromStdString(name)), QByteArrayView(bytes)).ok());
        }
    }
    void open(const HistoryLimits& limits = {}) {
        delete m_window;
        m_window = new DataDirectoryWindow(m_directory->path(), limits);
        test::showWindow(*m_window);
    }
    /// Returns an empty string until the directory has been read.
    QString position() const {
        const auto* label = m_window->findChild<QLabel*>(u"treePosition"_s);
        return label ? label->text() : QString();
    }
    QString problems() const { return test::child<QPlainTextEdit>(*m_window, "directoryProblems").toPlainText(); }

    test::TemporarySettings m_settings;
    std::optional<QTemporaryDir> m_directory;
    QPointer<DataDirectoryWindow> m_window;
};

QTEST_MAIN(TestDataDirectoryWindow)

}  // namespace tst_data_directory_window

#include "tst_data_directory_window.moc"
