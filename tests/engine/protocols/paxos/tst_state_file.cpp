// Tests that a Paxos node's state file round-trips and that corruption of any byte is detected.
#include <QTest>

#include "engine/protocols/paxos/state_file.h"

namespace tst_state_file {

using namespace qs;
using namespace qs::paxos;

namespace {

PaxosDurableState state() {
    const Proposal tea{Ballot::of(2, NodeId{1}), "tea"};
    return {7, Ballot::of(3, NodeId{2}), tea, false, tea};
}

}  // namespace

class TestStateFile : public QObject {
    Q_OBJECT
private slots:
    void roundTrips() {
        PaxosDurableState faulty = state();
        faulty.acceptedProposal.reset();
        faulty.isAcceptedProposalCorrupt = true;
        PaxosDurableState longest = state();
        longest.acceptedProposal->value = std::string(MaxValueBytes, 'x');
        for (const PaxosDurableState& each : {PaxosDurableState{}, state(), faulty, longest}) {
            const auto read = decodeState(encodeState(each));
            QVERIFY(read.ok());
            QCOMPARE(read->round, each.round);
            QVERIFY(read->promisedBallot == each.promisedBallot);
            QVERIFY(read->acceptedProposal == each.acceptedProposal);
            QCOMPARE(read->isAcceptedProposalCorrupt, each.isAcceptedProposalCorrupt);
            QVERIFY(read->chosenProposal == each.chosenProposal);
        }
    }

    /// A flipped bit must never silently change or erase a vote.
    void detectsEveryBitFlip() {
        const std::string good = encodeState(state());
        for (std::size_t bit = 0; bit < good.size() * 8; ++bit) {
            std::string bytes = good;
            bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << (bit % 8)));
            const auto read = decodeState(bytes);
            const std::size_t sector = bit / 8 / 512;
            QCOMPARE(read.ok(), sector != 0);
            if (!read.ok()) continue;
            QVERIFY(read->promisedBallot == state().promisedBallot);
            QCOMPARE(read->isAcceptedProposalCorrupt, sector == 1);
            QCOMPARE(read->acceptedProposal.has_value(), sector != 1);
            QCOMPARE(read->chosenProposal.has_value(), sector != 2);
        }
    }

    void rejectsWrongFileLength() {
        const std::string good = encodeState(state());
        for (const std::string& bytes : {std::string(), good.substr(0, 700), good + 'x'})
            QVERIFY(!decodeState(bytes).ok());
    }
};

QTEST_APPLESS_MAIN(TestStateFile)

}  // namespace tst_state_file

#include "tst_state_file.moc"
