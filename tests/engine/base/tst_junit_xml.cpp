// Tests the structure and the escaping of JUnit XML reports.
#include <QTest>
#include <QXmlStreamReader>

#include "engine/base/junit_xml.h"

namespace tst_junit_xml {

using namespace qs;
using junit::Outcome;

class TestJunitXml : public QObject {
    Q_OBJECT

private slots:
    void countsAndWritesEachOutcome() {
        const junit::TestSuite suite{.name = "s",
                                     .cases = {{"a", Outcome::Passed, "ignored", "ignored"},
                                               {"b", Outcome::Failure, "wrong"},
                                               {"c", Outcome::Error, "broken", "why"},
                                               {"d", Outcome::Skipped},
                                               {"e", Outcome::Skipped, "excluded"}},
                                     .duration = VirtualTime::ofMs(2'050)};
        QCOMPARE(QByteArray::fromStdString(junit::toXml({suite})), R"(<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="s" tests="5" failures="1" skipped="2" errors="1" time="2.050000">
  <testcase classname="s" name="a"/>
  <testcase classname="s" name="b"><failure message="wrong"/></testcase>
  <testcase classname="s" name="c"><error message="broken">why</error></testcase>
  <testcase classname="s" name="d"><skipped/></testcase>
  <testcase classname="s" name="e"><skipped message="excluded"/></testcase>
</testsuite>
)");
    }

    void wrapsSeveralSuites() {
        const std::string xml = junit::toXml({{.name = "a"}, {.name = "b"}});
        QCOMPARE(QByteArray::fromStdString(xml), R"(<?xml version="1.0" encoding="UTF-8"?>
<testsuites>
<testsuite name="a" tests="0" failures="0" skipped="0" errors="0">
</testsuite>
<testsuite name="b" tests="0" failures="0" skipped="0" errors="0">
</testsuite>
</testsuites>
)");
    }

    void parserReadsEveryTextBack() {
        const std::string text = "<a b=\"c\">&amp;']]>\n\xe9\x94\x81 \x01\t\r\xff\xef\xbf\xbf";
        const QString expected = QString::fromUtf8("<a b=\"c\">&amp;']]>\n锁 \\x01\\x09\\x0d\\xff\\xef\\xbf\\xbf");
        const junit::TestSuite suite{.name = text, .cases = {{text, Outcome::Failure, text, text}}};
        QXmlStreamReader xml(QByteArray::fromStdString(junit::toXml({suite})));
        const auto attribute = [&xml](const char* name) {
            return xml.attributes().value(QLatin1String(name)).toString();
        };

        QVERIFY(xml.readNextStartElement());
        QCOMPARE(attribute("name"), expected);

        QVERIFY(xml.readNextStartElement());
        QCOMPARE(attribute("classname"), expected);
        QCOMPARE(attribute("name"), expected);

        QVERIFY(xml.readNextStartElement());
        QCOMPARE(attribute("message"), expected);
        QCOMPARE(xml.readElementText(), expected);
        QVERIFY(!xml.hasError());
    }
};

QTEST_APPLESS_MAIN(TestJunitXml)

}  // namespace tst_junit_xml

#include "tst_junit_xml.moc"
