// Tests the patterns of `expect final` and `expect output`.
#include <QTest>

#include "app/testing/test_run/value_pattern.h"
#include "engine/base/request_fault.h"
#include "engine/base/rng.h"

namespace tst_value_pattern {

using namespace qs;
using namespace qs::testing;

std::string draw(Rng& rng, const std::vector<std::string>& parts) {
    std::string out;
    for (std::uint64_t count = rng.next() % 7; count > 0; --count)
        out += parts[rng.next() % parts.size()];
    return out;
}

class TestValuePattern : public QObject {
    Q_OBJECT
private slots:
    void wildcardMatchesOnlyItsType_data() {
        QTest::addColumn<QByteArray>("pattern");
        QTest::addColumn<QByteArray>("matching");
        QTest::addColumn<QByteArray>("other");
        const auto add = [](const char* pattern, const char* matching, const char* other) {
            QTest::newRow(pattern) << QByteArray(pattern) << QByteArray(matching) << QByteArray(other);
        };
        add("host:<number>", "host:8080", "host:");
        add("<number> s", "-1.5e-05 s", "many s");
        add("<uuid>", "0f8fad5b-d9cb-469f-a165-70867728950e", "none");
        add("<hex>", "0x100000002", "dead");
        add("<address>:80", "127.64.0.9:80", "localhost:80");
        add("at <time>", "at 2027-01-02T13:00:59.5Z", "at noon");
        add("<word>.txt", "a-B_3.txt", "a.b.txt");
        add("[<value>]", "[a=1]", "[a,b]");
        add("<text>", "a, b", "");
        add("[*]", "[]", "[a b]");
        add("\\*", "*", "a");
    }
    void wildcardMatchesOnlyItsType() {
        QFETCH(QByteArray, pattern);
        QFETCH(QByteArray, matching);
        QFETCH(QByteArray, other);
        const ValuePattern compiled(pattern.toStdString(), ValuePattern::Subject::Data);
        QVERIFY(compiled.matches(matching.toStdString()));
        QVERIFY(!compiled.matches(other.toStdString()));
    }

    void escapedTextMatchesOnlyItself() {
        Rng rng(1);
        const std::vector<std::string> parts{"*", "#", "\\", "<", "<word>", "a", "1"};
        for (int i = 0; i < 20'000; ++i) {
            const std::string text = draw(rng, parts);
            const std::string other = draw(rng, parts);
            const ValuePattern pattern(escapePattern(text), ValuePattern::Subject::Data);
            QVERIFY2(pattern.matches(text) && pattern.matches(other) == (other == text), (text + ' ' + other).c_str());
        }
    }

    void agreesWithGlobOnPaths() {
        Rng rng(2);
        for (int i = 0; i < 20'000; ++i) {
            const std::string path = "/x" + draw(rng, {"a", "b", "1", "/"});
            const std::string text = "/x" + draw(rng, {"a", "1", "/", "*", "*", "#"});
            const ValuePattern pattern(text, ValuePattern::Subject::Path);
            QVERIFY2(pattern.matches(path) == matchesPathGlob(path, text), (path + ' ' + text).c_str());
            QCOMPARE(pattern.toGlob(), text);
        }
    }
};

QTEST_GUILESS_MAIN(TestValuePattern)

}  // namespace tst_value_pattern

#include "tst_value_pattern.moc"
