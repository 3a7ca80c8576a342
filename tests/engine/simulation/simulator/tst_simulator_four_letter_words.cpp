// Tests four-letter words sent to a simulated replica. The simulator supplies the information about the server process.
#include <QTest>

#include <regex>

#include "engine/simulation/simulator/simulator.h"

namespace tst_simulator_four_letter_words {

using namespace qs;
using namespace qs::simulator;

namespace {

void advance(Simulator& simulator, std::int64_t millis) {
    simulator.runUntil(simulator.now() + VirtualTime::ofMs(millis));
}

void run(Simulator& simulator, const std::string& text) {
    const auto command = command::parse(text);
    if (!command || !simulator.execute(*command, trace::CommandSource::Campaign).ok())
        qFatal("refused: %s", text.c_str());
}

/// Sends a four-letter word to replica 1 and returns the response.
std::string sendWord(Simulator& simulator, const std::string& text) {
    static const std::string Hex = "0123456789abcdef";
    std::string bytes;
    for (const char c : text) {
        bytes += Hex[static_cast<unsigned char>(c) >> 4U];
        bytes += Hex[static_cast<unsigned char>(c) & 15U];
    }
    run(simulator, "conn 900 open 1");
    run(simulator, "conn 900 send " + bytes);
    advance(simulator, 100);
    run(simulator, "conn 900 close");
    std::string out;
    bool closed = false;
    for (const ExternalClientOutput& each : simulator.takeClientOutput()) {
        out += each.bytes;
        closed = closed || each.isConnectionClosed;
    }
    return closed ? out : "still open";
}

Simulator withAnEphemeral() {
    Simulator simulator(SimulatorConfig{});
    advance(simulator, 3000);
    run(simulator, "client x at 1");
    run(simulator, "client x: create -e /e 1");
    advance(simulator, 500);
    return simulator;
}

}  // namespace

class TestSimulatorFourLetterWords : public QObject {
    Q_OBJECT

private slots:
    void confAndEnviDescribeProcess() {
        Simulator simulator = withAnEphemeral();
        const std::string conf = sendWord(simulator, "conf");
        const std::regex shape(
            "secureClientPort=-1\ndataDirSize=\\d+\ndataLogSize=\\d+\ntickTime=500\nminSessionTimeout=1000\n"
            "maxSessionTimeout=10000\nclientPortListenBacklog=-1\nserverId=1\ninitLimit=10\nsyncLimit=4\nelectionAlg="
            "3\n"
            "peerType=0\nmembership: \nserver.1=participant\nserver.2=participant\nserver.3=participant\nversion=0");
        QVERIFY2(std::regex_match(conf, shape), conf.c_str());
        const std::string envi = sendWord(simulator, "envi");
        QVERIFY2(std::regex_match(envi, std::regex("Environment:\nzookeeper\\.version=3\\.8\\.6-quorumscope-.*\n")),
                 envi.c_str());
    }

    void dirsReportsSimulatedDisk() {
        Simulator simulator = withAnEphemeral();
        const std::regex shape("datadir_size: (\\d+)\nlogdir_size: (\\d+)\n");
        const auto size = [&] {
            const std::string dirs = sendWord(simulator, "dirs");
            std::smatch found;
            return std::regex_match(dirs, found, shape) && found[1] == found[2] ? std::stoi(found[1].str()) : -1;
        };
        const int before = size();
        QVERIFY(before > 0);
        run(simulator, "client x: create /more 0123456789");
        advance(simulator, 500);
        QVERIFY(size() > before + 10);
    }

    void mntrOmitsUnavailableMetrics() {
        Simulator simulator = withAnEphemeral();
        const std::string mntr = sendWord(simulator, "mntr");
        QVERIFY(mntr.find("zk_ephemerals_count\t1\n") != std::string::npos);
        QVERIFY(mntr.find("descriptor") == std::string::npos);
    }

    void outputIsDeterministic() {
        Simulator one = withAnEphemeral();
        Simulator other = withAnEphemeral();
        for (const char* each : {"conf", "dirs", "envi", "dump", "cons", "mntr", "crst", "cons", "srst", "mntr"})
            QCOMPARE(sendWord(one, each), sendWord(other, each));
    }

    void statsResetDoesNotAffectCheckpoint() {
        Simulator simulator = withAnEphemeral();
        Simulator copy = simulator;
        QCOMPARE(sendWord(simulator, "crst"), std::string("Connection stats reset.\n"));
        QVERIFY(sendWord(simulator, "cons").find("lop=NA") != std::string::npos);
        QVERIFY(sendWord(copy, "cons").find("lop=NA") == std::string::npos);
    }
};

QTEST_APPLESS_MAIN(TestSimulatorFourLetterWords)

}  // namespace tst_simulator_four_letter_words

#include "tst_simulator_four_letter_words.moc"
