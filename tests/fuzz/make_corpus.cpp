// Writes the seed corpus for the fuzz targets: small, valid examples of their inputs.
//
// usage: make_corpus FOLDER ROOT
// One subdirectory per target is created in FOLDER. ROOT is the source tree that contains the scenarios.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "engine/protocols/common/record_log.h"
#include "engine/protocols/multipaxos/files.h"
#include "engine/protocols/multipaxos/wire.h"
#include "engine/protocols/request_log/snapshot_file.h"
#include "engine/server/wire/peer_packets.h"
#include "engine/simulation/scenario/scenario_runner.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/snapshot.h"
#include "engine/zookeeper/codec/txn_record.h"
#include "tests/engine/protocols/multipaxos/samples.h"
#include "tests/engine/protocols/raft/samples.h"
#include "tests/engine/zookeeper/codec/captured.h"
#include "tests/support/recordings.h"

using namespace qs;

namespace {

class Corpus {
public:
    Corpus(const std::filesystem::path& folder, const std::string& target) : m_folder(folder / target) {
        std::filesystem::create_directories(m_folder);
    }
    void add(std::string_view bytes) {
        std::ofstream out(m_folder / std::to_string(++m_count), std::ios::binary);
        out << bytes;
        if (!out.flush()) throw std::runtime_error("cannot write to " + m_folder.string());
    }

private:
    std::filesystem::path m_folder;
    int m_count = 0;
};

std::vector<scenario::Scenario> scenarios(const std::filesystem::path& root, Corpus& texts) {
    std::vector<scenario::Scenario> out;
    for (const char* folder : {"resources/scenarios", "tests/scenarios"}) {
        for (const auto& entry : std::filesystem::directory_iterator(root / folder)) {
            if (entry.path().extension() != ".scenario") continue;
            std::ostringstream text;
            text << std::ifstream(entry.path(), std::ios::binary).rdbuf();
            texts.add(text.str());
            for (scenario::Scenario& s :
                 scenario::expandBranches(scenario::parse(text.str(), entry.path().string()).value()))
                out.push_back(std::move(s));
        }
    }
    return out;
}

/// Keeps the first steps, up to the first task, which cannot be separated from its solution and its goal.
void shorten(std::vector<scenario::ScenarioStep>& steps) {
    constexpr std::size_t MaxSteps = 25;
    const auto isTask = [](const auto& step) { return std::holds_alternative<scenario::AssignTask>(step.action); };
    steps.erase(std::ranges::find_if(steps, isTask), steps.end());
    if (steps.size() > MaxSteps) steps.resize(MaxSteps);
}

std::string piece(unsigned kind, std::string_view bytes) {
    std::string out{static_cast<char>(kind), static_cast<char>(bytes.size() / 256),
                    static_cast<char>(bytes.size() % 256)};
    return out.append(bytes);
}

/// Adds transactions, snapshots and data directories made from the transactions of one run.
void addDisk(Corpus& disk, const std::vector<trace::TxnEntry>& txns) {
    tree::Tree tree;
    std::string directory(1, '\0');
    directory += piece(0, "1") + piece(1, "1");
    for (const trace::TxnEntry& entry : txns) {
        const std::string bytes = codec::encodeTxn(*entry.txn);
        disk.add("\1" + bytes);
        if (entry.txn->zxid <= tree.lastZxid() || entry.txn->zxid.epoch() != Epoch{1}) continue;
        tree.apply(*entry.txn);
        directory += piece(7, bytes);
        disk.add(directory);
    }
    const std::string snapshot = codec::encodeSnapshot(tree);
    disk.add("\2" + snapshot);
    for (const unsigned kind : {2U, 3U})
        disk.add(directory + piece(kind, snapshot));
    disk.add(directory + piece(5, ""));
}

/// Adds server-to-server packets, both individually and as one sequence.
void addPeers(Corpus& peers, const std::vector<trace::TxnEntry>& txns) {
    const wire::SenderInfo speaker{NodeId{1}, "server.1=127.0.0.1:1:2:participant\nversion=0"};
    auto snapshot = std::make_shared<zab::Snapshot>();
    snapshot->lastTxn = txns.front().txn;
    std::vector<zab::QuorumPacket> leader{zab::LeaderInfo{Epoch{1}},
                                          zab::Diff{Zxid{1}},
                                          zab::Trunc{Zxid{1}},
                                          zab::Snap{snapshot, 1},
                                          zab::NewLeader{{}},
                                          zab::UpToDate{},
                                          zab::Commit{Zxid{1}},
                                          zab::Ping{{}, {}},
                                          zab::Sync{},
                                          zab::Revalidate{SessionId{7}, 0, true}};
    for (const trace::TxnEntry& entry : txns) {
        leader.emplace_back(zab::Proposal{entry.txn});
        leader.emplace_back(zab::Inform{entry.txn});
    }
    const tree::WriteRequest create{tree::CreateRequest{"/a", tree::Data("x"), {}}};
    const std::vector<zab::QuorumPacket> learner{
        zab::LearnerInfo{Epoch{1}, false},
        zab::AckEpoch{Zxid{1}, Epoch{1}},
        zab::Ack{Zxid{1}},
        zab::Request{SessionId{7}, 1, create, {{"ip", "127.0.0.1"}}},
        zab::Request{SessionId{7}, 2, zab::SyncRequest{}, {}},
        zab::Request{SessionId{7}, 0, tree::WriteRequest{tree::CreateSessionRequest{4000}}, {}},
        zab::Ping{{}, {{SessionId{7}, 4000}}},
        zab::Revalidate{SessionId{7}, 4000, std::nullopt}};
    for (const bool fromLeader : {true, false}) {
        std::string row(1, fromLeader ? '\0' : '\1');
        for (const zab::QuorumPacket& packet : fromLeader ? leader : learner) {
            const std::string bytes = wire::encodeQuorumPacket(packet, fromLeader, speaker);
            peers.add(row.substr(0, 1) + bytes);
            row += bytes;
        }
        peers.add(row);
    }
    peers.add("\2" + wire::encodeVote({trace::Role::Leading, {NodeId{1}, Zxid{1}, Epoch{1}}, 1}, speaker).substr(4));
    peers.add("\2" + codec::encodeElectionHandshake({3, "127.0.0.1:2888"}));
}

/// Adds Multi-Paxos and Raft frames and files, both as they are and as pieces without their checksums.
void addRequestLogs(Corpus& corpus) {
    using namespace multipaxos;
    const auto pieceOf = [](std::string_view write) { return piece(0, protocols::decodeRecordBatch(write)).substr(1); };
    const DurableState state = samples::withVotes();
    for (const Message& message : samples::messages()) {
        corpus.add('\0' + std::string(MultiPaxosFormats.wireMagic) +
                   encodeHello(Hello{samples::One, "voters 1"}, MultiPaxosFormats) + encodeFrame(message));
        corpus.add('\1' + pieceOf(encodeFrame(message)));
    }
    std::string frames(1, '\1');
    for (SnapshotEncoder encoder({std::make_shared<const ReplicatedState>(state.snapshot)}); !encoder.isDone();)
        frames += pieceOf(encoder.nextFrame());
    corpus.add(frames);
    const std::string log = encodeLog(state, "owner");
    corpus.add('\2' + log);
    corpus.add('\3' + pieceOf(std::string_view(log).substr(8)));
    std::string snapshot(1, '\4');
    writeSnapshot(state.snapshot, MultiPaxosFormats,
                  [&snapshot](std::string_view chunk) { return !snapshot.append(chunk).empty(); });
    corpus.add(snapshot);

    const std::string election = pieceOf(raft::encodeFrame(raft::RequestVoteReply{3, true, true})) +
                                 pieceOf(raft::encodeFrame(raft::RequestVoteReply{3, true, false}));
    for (const raft::Message& message : raft::samples::messages())
        for (const std::string& before : {std::string(), election})
            corpus.add('\5' + before + pieceOf(encodeFrame(message)));
    frames = '\5';
    const auto installed = std::make_shared<const ReplicatedState>(raft::samples::withSnapshot({1, 3}).snapshot);
    for (SnapshotEncoder encoder({installed, raft::toBallot(3)}); !encoder.isDone();)
        frames += pieceOf(encoder.nextFrame());
    corpus.add(frames);
    corpus.add('\6' + pieceOf(encodeLog(raft::samples::withLog({1, 1, 2}), "owner").substr(8)));
}

void make(const std::filesystem::path& folder, const std::filesystem::path& root) {
    Corpus scenarioCorpus(folder, "fuzz_scenario");
    Corpus commands(folder, "fuzz_command");
    Corpus traces(folder, "fuzz_trace");
    Corpus recordings(folder, "fuzz_recording");
    Corpus disk(folder, "fuzz_disk");
    Corpus peerConnections(folder, "fuzz_peer_bytes");
    for (scenario::Scenario& s : scenarios(root, scenarioCorpus)) {
        for (const scenario::ScenarioStep& step : s.steps) {
            if (const auto* command = std::get_if<scenario::RunCommand>(&step.action)) commands.add(command->text);
        }
        if (s.config.voterCount > 3) continue;
        shorten(s.steps.detach());
        scenario::ScenarioRunner runner(s);
        runner.run();
        const trace::Batch batch = runner.takeBatch();
        std::string stream;
        trace::StreamWriter(stream, runner.simulator().ensembleSettings()).write(batch);
        if (stream.size() < 60'000) traces.add(stream);
        test::MemoryRecorder memory(runner.simulator().ensembleSettings(), 100);
        memory.recorder.append(batch);
        if (stream.size() < 20'000) recordings.add(memory.bytes());
        if (batch.txns.size() < 20) addDisk(disk, batch.txns);
        if (!batch.txns.empty() && batch.txns.size() < 6) addPeers(peerConnections, batch.txns);
    }
    Corpus requestLogs(folder, "fuzz_request_log_bytes");
    addRequestLogs(requestLogs);
    Corpus configs(folder, "fuzz_zoo_config");
    configs.add(
        "tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/d\nclientPort=2181\nserver.1=a:1:2\n"
        "server.2=[::1]:1:2:observer;[::1]:3\nserver.3=c:1:2:participant;4\ngroup.1=1:3\nweight.1=2\n");
    configs.add("# a\ndataDir : /d\\\n  e\nclientPort 1\nforceSync=no\nzookeeper.snapCount=9\njute.maxbuffer=5000\n");
    configs.add("3\n");
    Corpus clientBytes(folder, "fuzz_client_bytes");
    for (const auto hex : {captured::ConnectRequest, captured::ReconnectRequest, captured::ConnectResponse,
                           captured::OldConnectResponse, captured::ExpiredResponse, captured::WatchEvent})
        clientBytes.add(captured::bytes(hex));
    for (const captured::Exchange& e : captured::exchanges()) {
        clientBytes.add(captured::bytes(e.request));
        clientBytes.add(captured::frame(captured::bytes(e.request)));
        clientBytes.add(captured::bytes(e.reply));
    }
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 3) {
        std::cerr << "usage: make_corpus FOLDER ROOT\n";
        return 2;
    }
    make(argv[1], argv[2]);
    return 0;
}
