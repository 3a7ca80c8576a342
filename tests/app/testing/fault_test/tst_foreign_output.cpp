// Tests how a fault test finds the error in the output of a program.
#include <QTest>

#include "app/testing/fault_test/foreign_output.h"

namespace tst_foreign_output {

using namespace qs::testing;
using namespace Qt::StringLiterals;

const QString Traceback = u"Traceback (most recent call last):\n  File \"a.py\", line 1\n    run()\n"_s;

class TestForeignOutput : public QObject {
    Q_OBJECT
private slots:
    void findsError_data() {
        QTest::addColumn<QString>("output");
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("isLostConnection");
        const QString loss = Traceback + u"kazoo.exceptions.ConnectionLoss\n\n"_s;

        QTest::newRow("Python") << loss << u"kazoo.exceptions.ConnectionLoss"_s << true;
        QTest::newRow("Python, wrapped")
            << loss + u"The above exception was the direct cause of the following exception:\n\n"_s + Traceback +
                   u"lib.Failure\n"_s
            << u"lib.Failure"_s << true;
        QTest::newRow("Python, bug in the handler")
            << loss + u"During handling of the above exception, another exception occurred:\n\n"_s + Traceback +
                   u"lib.NotJoined: w\n"_s
            << u"lib.NotJoined: w"_s << false;
        QTest::newRow("Python, interrupted by a log")
            << Traceback + u"    12:00 WARN retrying\nrun(a)\nkazoo.exceptions.Session has expired\nConnectionLoss\n"_s
            << u"kazoo.exceptions.ConnectionLoss"_s << true;
        QTest::newRow("pytest") << u">   assert n == 1\nE   assert 2 == 1\nE    + where 2 = f()\n1 failed\n"_s
                                << u"assert 2 == 1"_s << false;
        QTest::newRow("Java") << u"Exception in thread \"main\" java.lang.RuntimeException\n\tat A.main\n"
                                 "Caused by: KeeperException$SessionExpiredException\n[x] WARN error while closing\n"_s
                              << u"java.lang.RuntimeException"_s << true;
        QTest::newRow("Go") << u"panic: zk: node already exists\n\ngoroutine 1:\nexit status 2\n"_s
                            << u"panic: zk: node already exists"_s << false;
        QTest::newRow("message") << u"error: lost the connection\n"_s << u"error: lost the connection"_s << true;
        QTest::newRow("only the library") << u"Connection dropped: socket connection error\n"_s << QString() << false;
    }
    void findsError() {
        QFETCH(QString, output);
        QFETCH(QString, line);
        QFETCH(bool, isLostConnection);
        QCOMPARE(errorLineOf(output), line);
        QCOMPARE(reportsLostConnection(output), isLostConnection);
    }
};

QTEST_GUILESS_MAIN(TestForeignOutput)

}  // namespace tst_foreign_output

#include "tst_foreign_output.moc"
