// Tests that a comment, quotes or an invisible character never silently become part of a setting in zoo.cfg.
#include <QTest>
#include <set>

#include "engine/zookeeper/config/stray_text.h"

namespace tst_stray_text {

using namespace qs;
using namespace qs::config;

namespace {

/// Returns the error or the first warning about `line`, if only the `existing` paths exist.
QString problemOf(const std::string& line, const std::set<std::string>& existing = {}, bool isApache = false) {
    const std::string text = "dataDir=/d\nclientPort=1\n" + line;
    const auto warnings =
        checkPathsAndSecrets(text, "zoo.cfg", [&](const std::string& path) { return existing.contains(path); });
    if (!warnings) return QString::fromStdString(warnings.error().message());
    if (!warnings->empty()) return QString::fromStdString("warning: " + warnings->front().message());

    const auto parsed = parseZooConfig(text, "zoo.cfg", {}, isApache);
    return parsed ? QString() : QString::fromStdString(parsed.error().message());
}

bool isRefused(const QString& problem, const char* cause) {
    return problem.startsWith(u"zoo.cfg:3: ") && problem.contains(QLatin1StringView(cause));
}

}  // namespace

class TestStrayText : public QObject {
    Q_OBJECT

private slots:
    void refusesStrayTextInEveryKindOfSetting() {
        const std::vector<std::pair<std::string, std::string>> settings{
            {"dataDir", "/data"},
            {"dataLogDir", "/logs"},
            {"tickTime", "500"},
            {"snapCount", "100"},
            {"forceSync", "no"},
            {"zookeeper.skipACL", "yes"},
            {"clientPortAddress", "127.0.0.1"},
            {"4lw.commands.whitelist", "*"},
            {"DigestAuthenticationProvider.superDigest", "super:abc="},
            {"sslQuorum", "false"},
            {"server.1", "a:1:2"},
        };
        struct Form {
            const char* beforeKey;
            const char* separator;
            const char* afterValue;
            const char* cause;
        };
        const std::vector<Form> forms{
            {"", "=", " # note", "comment"},
            {"", "=", "\t#note", "comment"},
            {"", "=", "\u3000# 注释", "comment"},
            {"", "=", " ; note", "comment"},
            {"", "=", " // note", "comment"},
            {"", "= # ", "", "comment"},
            {"", "=\"", "\"", "quotes"},
            {"", "='", "'", "quotes"},
            {"", "=\u201c", "\u201d", "quotes"},
            {"", "=", "\u00a0", "no-break space"},
            {"", "=", "\xa0", "no-break space"},
            {"", "=\u200b", "", "invisible"},
            {"\u00a0 ", "=", "", "no-break space"},
            {"", "\u00a0=", "", "no-break space"},
            {"\ufeff", "=", "", "byte order mark"},
            {"", "\uff1d", "", "full-width"},
        };

        for (const auto& [key, value] : settings) {
            QCOMPARE(problemOf(std::string(key).append(" = ").append(value).append(" \t")), QString());
            for (const Form& form : forms) {
                const std::string line = (form.beforeKey + key).append(form.separator).append(value) + form.afterValue;
                QVERIFY2(isRefused(problemOf(line), form.cause), line.c_str());
            }
        }
    }

    void acceptsTextThatIsMeant() {
        for (const char* line :
             {"dataDir=/a \\#1", "dataDir=\\\"a\"", "dataDir=/voilà", "dataDir=/a\\;b//c", "snapCount=#10",
              "DigestAuthenticationProvider.superDigest=a#b:c", "\u00a0", "\u00a0# note", "集群配置"})
            QVERIFY2(problemOf(line).isEmpty(), line);
    }

    void checksOnlySettingsThatHaveAnEffect() {
        QCOMPARE(problemOf("cnxTimeout=5000 # note"), QString());
        QVERIFY(isRefused(problemOf("cnxTimeout=5000 # note", {}, true), "comment"));
    }

    void acceptsExistingPathUnlessItHidesData() {
        QCOMPARE(problemOf("dataDir=/a #1/data", {"/a #1"}), QString());
        QCOMPARE(problemOf("dataDir=/a #1", {"/a #1", "/a"}), QString());
        QVERIFY(isRefused(problemOf("dataDir=/a #1", {"/a #1", "/a/version-2"}), "comment"));
        QVERIFY(isRefused(problemOf("dataDir=/a #1/data # note", {"/a #1", "/a #1/data"}), "comment"));
    }

    void refusesEveryCommentSignAfterPath() {
        for (const char* line : {"dataDir=/d ! note", "dataDir=/d;note", "dataDir=/d // note", "dataDir=/d /* note */"})
            QVERIFY2(isRefused(problemOf(line), "comment"), line);
        QCOMPARE(problemOf("dataDir=/a!b//c"), QString());
    }

    void refusesPathOfShellOrWindowsUnlessItExists() {
        for (const char* line : {"dataDir=~/zk", "dataDir=$HOME/zk", "dataDir=/srv/${USER}/zk", "dataLogDir=%TEMP%"})
            QVERIFY2(isRefused(problemOf(line), "not expanded"), line);
        for (const char* line : {"dataDir=C:\\zookeeper\\data", "dataDir=d:/zookeeper", "dataDir=C\\:/zk",
                                 "dataDir=.\\data", "dataDir=..\\tmp"})
            QVERIFY2(isRefused(problemOf(line), "Windows"), line);

        QCOMPARE(problemOf("dataDir=~/zk", {"~"}), QString());
        QCOMPARE(problemOf("dataDir=/a/~b/\\$c"), QString());
    }

    void warnsAboutSecretWithoutShowingIt() {
        QCOMPARE(problemOf("sessionSecret=hush#1"), QString());
        const QString problem = problemOf("sessionSecret=hush #1");
        QVERIFY(problem.startsWith(u"warning: zoo.cfg:3: sessionSecret: a comment"));
        QVERIFY(!problem.contains(u"hush"));
        QCOMPARE(parseZooConfig("dataDir=/d\nsessionSecret=hush #1", "zoo.cfg")->sessionSecret, std::string("hush #1"));
    }

    void explainsStrayTextInMyId() {
        for (const char* text : {"1 # first", "\"1\"", "1\u00a0"})
            QVERIFY2(parseMyId(text, "myid").error().message().contains("only the server ID"), text);
    }
};

QTEST_APPLESS_MAIN(TestStrayText)

}  // namespace tst_stray_text

#include "tst_stray_text.moc"
