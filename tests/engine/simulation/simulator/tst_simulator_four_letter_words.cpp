// Tests four-letter words sent to a simulated replica. The simulator supplies the information about the server process.
#include <QTest>

#include <regex>

#include "tests/support/simulated_ensemble.h"

namespace tst_simulator_four_letter_words {

using namespace qs;
using test::SimulatedEnsemble;

namespace {

/// An ensemble whose client `x` owns an ephemeral znode.
struct MonitoredEnsemble : SimulatedEnsemble {
    MonitoredEnsemble() {
        execute("client x at 1");
        execute("client x: create -e /e 1");
        pass(500ms);
    }

    /// Sends a four-letter word to replica 1 and returns the response.
    std::string sendWord(const std::string& word) {
        execute("conn 900 open 1");
        execute(command::SendClientBytes{ConnectionId{900}, word});
        pass(100ms);
        execute("conn 900 close");

        std::string out;
        bool closed = false;
        for (const simulator::ExternalClientOutput& each : simulator.takeClientOutput()) {
            out += each.bytes;
            closed = closed || each.isConnectionClosed;
        }
        return closed ? out : "still open";
    }
};

}  // namespace

class TestSimulatorFourLetterWords : public QObject {
    Q_OBJECT

private slots:
    void confAndEnviDescribeProcess() {
        MonitoredEnsemble ensemble;
        const std::string conf = ensemble.sendWord("conf");
        const std::regex shape(
            "secureClientPort=-1\ndataDirSize=\\d+\ndataLogSize=\\d+\ntickTime=500\nminSessionTimeout=1000\n"
            "maxSessionTimeout=10000\nclientPortListenBacklog=-1\nserverId=1\ninitLimit=10\nsyncLimit=4\nelectionAlg="
            "3\n"
            "peerType=0\nmembership: \nserver.1=participant\nserver.2=participant\nserver.3=participant\nversion=0");
        QVERIFY2(std::regex_match(conf, shape), conf.c_str());
        const std::string envi = ensemble.sendWord("envi");
        QVERIFY2(std::regex_match(envi, std::regex("Environment:\nzookeeper\\.version=3\\.8\\.6-quorumscope-.*\n")),
                 envi.c_str());
    }

    void dirsReportsSimulatedDisk() {
        MonitoredEnsemble ensemble;
        const std::regex shape("datadir_size: (\\d+)\nlogdir_size: (\\d+)\n");
        const auto size = [&] {
            const std::string dirs = ensemble.sendWord("dirs");
            std::smatch found;
            return std::regex_match(dirs, found, shape) && found[1] == found[2] ? std::stoi(found[1].str()) : -1;
        };
        const int before = size();
        QVERIFY(before > 0);

        ensemble.execute("client x: create /more 0123456789");
        ensemble.pass(500ms);
        QVERIFY(size() > before + 10);
    }

    void mntrOmitsUnavailableMetrics() {
        MonitoredEnsemble ensemble;
        const std::string mntr = ensemble.sendWord("mntr");
        QVERIFY(mntr.contains("zk_ephemerals_count\t1\n"));
        QVERIFY(!mntr.contains("descriptor"));
    }

    void outputIsDeterministic() {
        MonitoredEnsemble one;
        MonitoredEnsemble other;
        for (const char* each : {"conf", "dirs", "envi", "dump", "cons", "mntr", "crst", "cons", "srst", "mntr"})
            QCOMPARE(one.sendWord(each), other.sendWord(each));
    }

    void statsResetDoesNotAffectCheckpoint() {
        MonitoredEnsemble ensemble;
        MonitoredEnsemble copy = ensemble;
        QCOMPARE(ensemble.sendWord("crst"), std::string("Connection stats reset.\n"));
        QVERIFY(ensemble.sendWord("cons").contains("lop=NA"));
        QVERIFY(copy.sendWord("cons").find("lop=NA") == std::string::npos);
    }
};

QTEST_APPLESS_MAIN(TestSimulatorFourLetterWords)

}  // namespace tst_simulator_four_letter_words

#include "tst_simulator_four_letter_words.moc"
