// Tests that the zoo.cfg parser behaves like Apache ZooKeeper's and that its errors include the line number.
#include <QFile>
#include <QTest>
#include <map>

#include "engine/zookeeper/config/properties.h"
#include "engine/zookeeper/config/zoo_config.h"

namespace tst_zoo_config {

using namespace qs;
using namespace qs::config;

namespace {

constexpr const char* Three =
    "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\n"
    "server.1=zoo1:2888:3888\nserver.2=zoo2:2888:3888:participant\nserver.3=[::1]:2888:3888:observer;[::1]:2183\n";

std::string errorOf(const std::string& text) {
    const auto config = parseZooConfig(text, "zoo.cfg");
    return config ? std::string("none") : config.error().message();
}

std::string textOf(const ZooConfig& c, const std::string& key) {
    const auto flag = [](bool on) { return std::string(on ? "true" : "false"); };
    const std::int64_t tick = c.tickTime.ms();
    const std::string client =
        c.clientAddress ? c.clientAddress->host + ":" + std::to_string(c.clientAddress->port) : "none";
    std::string enabledWords;
    for (const char* word : {"conf", "ruok", "srvr", "stat"})
        if (!c.enabledFourLetterWords || c.enabledFourLetterWords->contains(word))
            enabledWords += (enabledWords.empty() ? "" : " ") + std::string(word);
    const std::map<std::string, std::string> all{
        {"skipACL", flag(c.skipAcl)},
        {"forceSync", flag(c.forceSync)},
        {"enforceQuota", flag(c.enforceQuota)},
        {"extendedTypesEnabled", flag(c.extendedTypesEnabled)},
        {"quorumListenOnAllIPs", flag(c.listenOnAllAddresses)},
        {"standaloneEnabled", flag(c.standaloneEnabled)},
        {"reconfigEnabled", flag(c.reconfigEnabled)},
        {"tickTime", std::to_string(tick)},
        {"initLimit", std::to_string(c.initLimit)},
        {"syncLimit", std::to_string(c.syncLimit)},
        {"maxClientCnxns", std::to_string(c.maxClientConnections)},
        {"minSessionTimeout", std::to_string(c.minSessionTimeoutMs.value_or(static_cast<std::int32_t>(2 * tick)))},
        {"maxSessionTimeout", std::to_string(c.maxSessionTimeoutMs.value_or(static_cast<std::int32_t>(20 * tick)))},
        {"autopurge.snapRetainCount", std::to_string(c.snapshotsToKeep)},
        {"clientPort", client},
        {"clientPortAddress", client},
        {"snapshot.trust.empty", flag(c.trustEmptySnapshot)},
        {"snapCount", std::to_string(c.snapCount)},
        {"fsync.warningthresholdms", std::to_string(c.fsyncWarningThreshold.ms())},
        {"globalOutstandingLimit", std::to_string(c.globalOutstandingLimit)},
        {"preAllocSize", std::to_string(c.preAllocBytes)},
        {"jute.maxbuffer", std::to_string(c.maxBufferBytes)},
        {"4lw.commands.whitelist", enabledWords},
    };
    return all.at(key);
}

}  // namespace

class TestZooConfig : public QObject {
    Q_OBJECT

private slots:
    void parsesDigestAlgorithm() {
        const auto with = [](const std::string& name) {
            return parseZooConfig("dataDir=/d\nclientPort=1\nDigestAuthenticationProvider.digestAlg=" + name,
                                  "zoo.cfg");
        };
        QVERIFY(with("SHA1")->passwordHashAlgorithm == PasswordHashAlgorithm::Sha1);
        QVERIFY(with("SHA-256")->passwordHashAlgorithm == PasswordHashAlgorithm::Sha256);
        QVERIFY(with("sha512")->passwordHashAlgorithm == PasswordHashAlgorithm::Sha512);
        QVERIFY(!with("MD5"));
    }

    void parsesPropertiesLikeJava() {
        const auto read = readProperties("# no\n ! no\n a = b \nc:d\ne f\r\ng=h\\\n   i\nj\n\n k\\=l = m\\tn\no==p");
        const std::vector<std::pair<std::string, std::string>> expected{
            {"a", "b"}, {"c", "d"}, {"e", "f"}, {"g", "hi"}, {"j", ""}, {"k=l", "m\tn"}, {"o", "=p"}};
        QCOMPARE(read.size(), expected.size());
        for (std::size_t i = 0; i < read.size(); ++i) {
            QCOMPARE(read[i].key, expected[i].first);
            QCOMPARE(read[i].value, expected[i].second);
        }
        QCOMPARE(read[3].line, 6);
        QCOMPARE(read[4].line, 8);
    }

    void parsesEnsembleConfig() {
        const auto config = parseZooConfig(Three, "zoo.cfg");
        QVERIFY2(config.ok(), errorOf(Three).c_str());
        QVERIFY(config->isEnsemble());
        QCOMPARE(config->tickTime.ms(), std::int64_t{2000});
        QCOMPARE(config->initLimit, 10);
        QCOMPARE(config->syncLimit, 5);
        QVERIFY(config->clientAddress == (HostPort{"0.0.0.0", 2181}));
        QCOMPARE(config->ensemble.membership().voters.size(), 2);
        QVERIFY(config->ensemble.membership().observers.contains(NodeId{3}));
        const ServerLine& third = config->ensemble.servers.at(NodeId{3});
        QVERIFY(third.electionAddress == (HostPort{"::1", 3888}));
        QVERIFY(third.clientAddress == (HostPort{"::1", 2183}));
        // Apache servers send each other the same text (zookeeper-protocol.md 4.4).
        QCOMPARE(config->ensemble.text(),
                 std::string("server.1=zoo1:2888:3888:participant\nserver.2=zoo2:2888:3888:participant\n"
                             "server.3=[::1]:2888:3888:observer;[::1]:2183\nversion=0"));
        QVERIFY(config->warnings.empty());
    }

    void parsesStandaloneConfig() {
        const auto config = parseZooConfig("dataDir=/d\nclientPort=2181\nclientPortAddress=127.0.0.1\n", "zoo.cfg");
        QVERIFY(config.ok());
        QVERIFY(!config->isEnsemble());
        QVERIFY(config->clientAddress == (HostPort{"127.0.0.1", 2181}));
        const std::string one = "dataDir=/d\nclientPort=1\nserver.1=a:1:2\n";
        QVERIFY(!parseZooConfig(one, "zoo.cfg")->isEnsemble());
        const auto inItsLine = parseZooConfig("dataDir=/d\nserver.1=a:1:2;127.0.0.1:2181", "zoo.cfg");
        QVERIFY(!inItsLine->isEnsemble());
        QVERIFY(inItsLine->clientAddress == (HostPort{"127.0.0.1", 2181}));
        QVERIFY(parseZooConfig(one + "standaloneEnabled=false\ninitLimit=5\nsyncLimit=2", "zoo.cfg")->isEnsemble());
    }

    void systemPropertiesWithAndWithoutTheirPrefix() {
        for (const std::string prefix : {"", "zookeeper."}) {
            const auto config =
                parseZooConfig("dataDir=/d\n" + prefix + "snapCount=77\n" + prefix +
                                   "extendedTypesEnabled=true\njute.maxbuffer=4096\n" + prefix + "forceSync=no\n" +
                                   prefix + "4lw.commands.whitelist=*\n" + prefix + "skipACL=yes\n" + prefix +
                                   "DigestAuthenticationProvider.superDigest=super:abc=\n",
                               "zoo.cfg");
            QVERIFY(config.ok());
            QCOMPARE(config->snapCount, 77UZ);
            QCOMPARE(config->maxBufferBytes, 4096UZ);
            QVERIFY(config->extendedTypesEnabled);
            QVERIFY(!config->forceSync);
            QVERIFY(config->skipAcl);
            QCOMPARE(config->superDigest, std::string("super:abc="));
            QVERIFY(!config->enabledFourLetterWords);
        }
    }

    void parsesEveryKeyLikeApache_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("value");
        QFile rows(QStringLiteral(QS_SOURCE_DIR "/tests/engine/zookeeper/config/settings.txt"));
        QVERIFY(rows.open(QIODevice::ReadOnly));
        while (!rows.atEnd()) {
            const QString row = QString::fromUtf8(rows.readLine()).trimmed();
            if (row.isEmpty() || row.startsWith('#')) continue;
            const QStringList parts = row.split(QStringLiteral(" -> "));
            QTest::newRow(qPrintable(row)) << parts.at(0) << parts.at(1);
        }
    }
    void parsesEveryKeyLikeApache() {
        QFETCH(QString, line);
        QFETCH(QString, value);
        const std::string text = "dataDir=/d\nautopurge.purgeInterval=1\nclientPort=2181\n" + line.toStdString();
        const auto config = parseZooConfig(text, "zoo.cfg");
        const std::string key = line.section('=', 0, 0).toStdString();
        QCOMPARE(config ? QString::fromStdString(textOf(*config, key)) : QStringLiteral("refused"), value);
        if (!config) QCOMPARE(QString::fromStdString(config.error().location.english), QStringLiteral("zoo.cfg:4"));
    }

    void enablesHttpEndpointsOnlyOnRequest() {
        const auto read = [](const std::string& lines) { return *parseZooConfig("dataDir=/d\n" + lines, "zoo.cfg"); };
        QVERIFY(!read("").adminAddress);
        QVERIFY(!read("").metricsAddress);
        QVERIFY(!read("admin.enableServer=false\nadmin.serverPort=1\n").adminAddress);
        QVERIFY(read("admin.enableServer=true\n").adminAddress == (HostPort{"127.0.0.1", 8080}));
        QVERIFY(read("admin.serverPort=9\nadmin.serverAddress=0.0.0.0\n").adminAddress == (HostPort{"0.0.0.0", 9}));
        QVERIFY(read("metricsProvider.httpPort=9\n").metricsAddress == (HostPort{"127.0.0.1", 9}));
        QCOMPARE(read("metricsProvider.className=a.PrometheusMetricsProvider\n").metricsAddress->port, 7000);
        QVERIFY(!read("metricsProvider.className=a.NullMetricsProvider\nmetricsProvider.httpPort=9\n").metricsAddress);
    }

    void warnsAboutUnknownKeys() {
        const auto config = parseZooConfig("dataDir=/d\nfoo=1\nsyncEnabled=false\nelectionAlg=3\n", "zoo.cfg");
        QVERIFY(config.ok());
        QCOMPARE(config->warnings.size(), 3UZ);
        QCOMPARE(config->warnings[0].line, 2);
        QCOMPARE(config->warnings[0].text, std::string("foo is an unknown key and is ignored"));
        QCOMPARE(config->warnings[1].text, std::string("syncEnabled is not supported and is ignored"));
        QCOMPARE(config->warnings[2].text, std::string("electionAlg is not supported and is ignored"));
    }

    void acceptsDisabledSecuritySetting() {
        const auto config = parseZooConfig("dataDir=/d\nclientPort=1\nsslQuorum=false\n", "zoo.cfg");
        QVERIFY(config.ok());
        QCOMPARE(config->warnings.size(), 1UZ);
        QCOMPARE(config->warnings[0].text, std::string("sslQuorum is not supported and is ignored"));
    }

    void warnsAboutMisleadingBoolean() {
        const auto config = parseZooConfig(
            "dataDir=/d\nskipACL=true\nforceSync=false\nenforceQuota=yes\nextendedTypesEnabled=no", "zoo.cfg");
        QVERIFY(config.ok());
        QCOMPARE(config->warnings.size(), 3UZ);
        QCOMPARE(config->warnings[0].line, 2);
        QCOMPARE(config->warnings[0].text,
                 std::string("skipACL: \"true\" leaves this setting disabled; only \"yes\" enables it"));
        QCOMPARE(config->warnings[1].text,
                 std::string("forceSync: \"false\" leaves this setting enabled; only \"no\" disables it"));
        QCOMPARE(config->warnings[2].text,
                 std::string("enforceQuota: \"yes\" leaves this setting disabled; only \"true\" enables it"));
    }

    void warnsAboutInvalidValue() {
        const std::string text = "dataDir=/d\nsnapCount=100,000\npreAllocSize=64M\njute.maxbuffer=-1\nsnapCount=1\n";
        const auto config = parseZooConfig(text + "preAllocSize=10\npreAllocSize=64M\nsnapCount=1,000", "zoo.cfg");
        QVERIFY(config.ok());
        QCOMPARE(config->warnings.size(), 3UZ);
        QCOMPARE(config->warnings[0].message(),
                 std::string("zoo.cfg:4: jute.maxbuffer: invalid value \"-1\"; using 1048575"));
        QCOMPARE(config->warnings[1].message(),
                 std::string("zoo.cfg:7: preAllocSize: invalid value \"64M\"; using 65536"));
        QCOMPARE(config->warnings[2].message(),
                 std::string("zoo.cfg:8: snapCount: invalid value \"1,000\"; using 100000"));
    }

    void lastServerLineWins() {
        const auto config = parseZooConfig(std::string(Three) + "server.1=other:2888:3888\nclientPort=2182", "zoo.cfg");
        QVERIFY(config.ok());
        QCOMPARE(config->ensemble.servers.at(NodeId{1}).quorumAddress.host, std::string("other"));
        QCOMPARE(config->clientAddress->port, 2182);
        QCOMPARE(config->warnings.size(), 1UZ);
        QCOMPARE(config->warnings[0].message(), std::string("zoo.cfg:6: server.1 is overridden on line 9"));
    }

    void preAllocSizeIsInKib() {
        QCOMPARE(parseZooConfig("dataDir=/d\n", "zoo.cfg")->preAllocBytes, std::uint64_t{64} << 20U);
        QCOMPARE(parseZooConfig("dataDir=/d\npreAllocSize=64\n", "zoo.cfg")->preAllocBytes, std::uint64_t{64} << 10U);
        for (const char* none : {"dataDir=/d\npreAllocSize=0\n", "dataDir=/d\npreAllocSize=-1\n"})
            QCOMPARE(parseZooConfig(none, "zoo.cfg")->preAllocBytes, std::uint64_t{0});
    }

    void parsesAutopurgeSettings() {
        QCOMPARE(parseZooConfig("dataDir=/d\n", "zoo.cfg")->snapshotsToKeep, 0UZ);
        QCOMPARE(parseZooConfig("dataDir=/d\nautopurge.snapRetainCount=5\n", "zoo.cfg")->snapshotsToKeep, 0UZ);
        const std::string on = "dataDir=/d\nautopurge.purgeInterval=1\n";
        QCOMPARE(parseZooConfig(on, "zoo.cfg")->snapshotsToKeep, 3UZ);
        QCOMPARE(parseZooConfig(on + "autopurge.snapRetainCount=5\n", "zoo.cfg")->snapshotsToKeep, 5UZ);
        const auto few = parseZooConfig(on + "autopurge.snapRetainCount=1\n", "zoo.cfg");
        QCOMPARE(few->snapshotsToKeep, 3UZ);
        QCOMPARE(few->warnings.at(0).text,
                 std::string("autopurge.snapRetainCount: value is too small; retaining 3 snapshots"));
    }

    void readsDynamicConfigFile() {
        const std::string text =
            "dataDir=/d\ninitLimit=5\nsyncLimit=2\ndynamicConfigFile=/c/zoo.cfg.dynamic.10000000a\n";
        std::string asked;
        std::string members = "server.1=a:1:2:participant;127.0.0.1:2181\nserver.2=b:1:2:observer;2182\n";
        const ConfigFileReader read = [&](const std::string& path) -> Result<std::string> {
            asked = path;
            return members;
        };
        const auto config = parseZooConfig(text, "zoo.cfg", read);
        QVERIFY(config.ok());
        QCOMPARE(asked, std::string("/c/zoo.cfg.dynamic.10000000a"));
        QVERIFY(config->isEnsemble());
        QCOMPARE(config->ensemble.version, std::uint64_t{0x10000000a});
        QVERIFY(config->ensemble.servers.at(NodeId{2}).isObserver);
        QVERIFY(config->ensemble.text().ends_with("\nversion=10000000a"));
        members = "server.1=a:1:2\ntickTime=5\n";
        QCOMPARE(
            parseZooConfig(text, "zoo.cfg", read).error().message(),
            std::string("/c/zoo.cfg.dynamic.10000000a:2: expected server.N, group.N or weight.N, found \"tickTime\""));
        QCOMPARE(parseZooConfig(text + "server.1=a:1:2\n", "zoo.cfg", read).error().message(),
                 std::string("zoo.cfg:4: dynamicConfigFile cannot be combined with server entries in this file"));
        const ConfigFileReader nothing = [](const std::string& path) -> Result<std::string> {
            return Error{path, "cannot be read"};
        };
        QCOMPARE(parseZooConfig(text, "zoo.cfg", nothing).error().message(),
                 std::string("zoo.cfg:4: dynamicConfigFile: /c/zoo.cfg.dynamic.10000000a: cannot be read"));
    }

    void groupsAndWeights() {
        const std::string groups = "group.1=1:2\nweight.2=3\n";
        const auto config = parseZooConfig(Three + groups, "zoo.cfg");
        QVERIFY2(config.ok(), errorOf(Three + groups).c_str());
        QCOMPARE(config->ensemble.membership().groups.size(), 1UZ);
        QCOMPARE(config->ensemble.membership().weightOf(NodeId{2}), std::uint64_t{3});
        QVERIFY(config->ensemble.text().ends_with("group.1=1:2\nweight.2=3\nversion=0"));
    }

    void errorsNameTheLine_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("error");
        const auto row = [](const char* text, const char* error) { QTest::newRow(error) << text << error; };
        row("tickTime=500\n", "zoo.cfg: dataDir is not set");
        row("dataDir=/d\nclientPort=70000\n", "zoo.cfg:2: expected a port from 1 to 65535, found \"70000\"");
        row("dataDir=/d\n\nreconfigEnabled=maybe",
            "zoo.cfg:3: reconfigEnabled: expected true or false, found \"maybe\"");
        row("dataDir=/d\ntickTime=2s", "zoo.cfg:2: tickTime: expected a number from 1 to 107374182, found \"2s\"");
        row("dataDir=/d\nserver.256=a:1:2", "zoo.cfg:2: expected a server ID from 0 to 255, found \"256\"");
        row("dataDir=/d\nserver.1=a:1:1", "zoo.cfg:2: the quorum port and the election port must differ");
        row("dataDir=/d\nserver.1=a:1:2:boss", "zoo.cfg:2: expected participant or observer, found \"boss\"");
        row("dataDir=/d\nserver.1=a:1:2|b:1:2",
            "zoo.cfg:2: expected server.N=HOST:PORT:PORT[:participant|:observer]"
            "[;[HOST:]PORT], found \"a:1:2|b:1:2\"");
        row("dataDir=/d\nserver.1=a:1:2\nserver.2=b:1:2", "zoo.cfg: initLimit is not set");
        row("dataDir=/d\ninitLimit=0\nserver.1=a:1:2\nserver.2=b:1:2", "zoo.cfg:2: initLimit is not set");
        row("dataDir=/d\nsslQuorum=True",
            "zoo.cfg:2: sslQuorum: SASL and TLS are not supported; remove this setting to run without that protection");
        row("dataDir=/d\nzookeeper.enforce.auth.enabled=true",
            "zoo.cfg:2: zookeeper.enforce.auth.enabled: SASL and TLS are not supported; remove this setting to run "
            "without that protection");
        row("dataDir=/d\nclientPortAddress=a", "zoo.cfg:2: clientPortAddress is set but clientPort is not");
        row("dataDir=/d\nminSessionTimeout=9000\nmaxSessionTimeout=8000",
            "zoo.cfg:2: minSessionTimeout is larger than maxSessionTimeout");
    }
    void errorsNameTheLine() {
        QFETCH(QString, text);
        QFETCH(QString, error);
        QCOMPARE(QString::fromStdString(errorOf(text.toStdString())), error);
    }

    void parsesMyId() {
        QCOMPARE(parseMyId(" 3\n\n", "myid")->id.value, 3);
        QCOMPARE(parseMyId("0", "myid")->id.value, 0);
        QVERIFY(!parseMyId(" 3\r\n", "myid")->warning);
        const auto two = parseMyId("3\n4\n", "myid");
        QVERIFY(two.ok());
        QCOMPARE(two->id.value, 3);
        QCOMPARE(two->warning->message(), std::string("myid:1: only the first line is used; the rest is ignored"));
        for (const char* text : {"", "256", "three", "1 2", "-1"})
            QVERIFY2(!parseMyId(text, "myid").ok(), text);
    }
};

QTEST_APPLESS_MAIN(TestZooConfig)

}  // namespace tst_zoo_config

#include "tst_zoo_config.moc"
