// Tests the files of a Multi-Paxos replica: recovery after a power failure, and the refusal of unusable data.
#include <QTest>

#include "engine/protocols/common/record_log.h"
#include "engine/server/storage/memory_files.h"
#include "engine/server/storage/names.h"
#include "engine/server/storage/request_log_store.h"
#include "tests/engine/protocols/multipaxos/samples.h"

namespace tst_request_log_store {

using namespace qs;
using namespace qs::storage;
using namespace qs::multipaxos::samples;
using multipaxos::DurableState;
using multipaxos::SavePromise;
using VoteStore = RequestLogStore<multipaxos::Consensus>;

constexpr const char* LogFileName = multipaxos::MultiPaxosFormats.logFile;
constexpr const char* SnapshotFileName = multipaxos::MultiPaxosFormats.snapshotFile;

const std::string Owner = "server 1 with voters 1,2,3";

Result<VoteStore::Recovered> recoverFrom(const FileContentMap& files, const std::string& owner = Owner) {
    return VoteStore(owner).recover(InMemoryReader(files));
}

QString errorOf(const FileContentMap& files, const std::string& owner = Owner) {
    const auto recovered = recoverFrom(files, owner);
    return recovered ? QString() : QString::fromStdString(recovered.error().message());
}

FileContentMap filesOf(const DurableState& state) {
    MemoryFiles files;
    for (const FileStep& step : VoteStore(Owner).snapshotAndRollLog(state))
        files.execute(step.op);
    return files.readAllFiles();
}

class TestRequestLogStore : public QObject {
    Q_OBJECT

private slots:
    void everyKindOfEntryRoundTrips() {
        const FileContentMap files = filesOf(withVotes());
        DurableState read = recoverFrom(files).value().state;
        QVERIFY(filesOf(read) == files);
        QCOMPARE(read.votes.size(), 6UZ);
        QCOMPARE(execute(read.snapshot, *read.votes.at(5).entry).outcome.path, std::string("/a"));
    }

    /// The disk writes with the IDs 1 to 6 are the votes in slots 3 to 8. The last three arrive during a compaction.
    void powerFailureAtAnyStepKeepsEveryDurableVote() {
        const DurableState all = withVotes();
        VoteStore store(Owner);
        FileSteps steps = recoverFrom({}).value().repairSteps;
        const auto append = [&steps](const FileSteps& more) { steps.insert(steps.end(), more.begin(), more.end()); };
        DurableState checkpoint{withSession()};
        append(store.snapshotAndRollLog(checkpoint));
        for (const auto& [slot, vote] : all.votes) {
            const multipaxos::Persist persist{slot - 2, multipaxos::SaveVote{slot, vote}};
            append(store.write({&persist, 1}));
            checkpoint.apply(persist.op);
            if (slot != 5) continue;
            multipaxos::ReplicatedState executed = checkpoint.snapshot;
            execute(executed, *all.votes.at(3).entry);
            checkpoint.compact(executed);
            store.beginSnapshot(checkpoint);
        }
        const std::string name = temporarySnapshotName(Zxid{3});
        append({{Create{name}}, {Append{name, filesOf(checkpoint).at(SnapshotFileName)}}, {Fsync{name}}});
        append(store.adoptSnapshotAndRollLog(Zxid{3}));

        MemoryFiles files;
        std::uint64_t durable = 0;
        for (const FileStep& step : steps) {
            files.execute(step.op);
            durable = std::max(durable, step.durablePersistId);
            for (std::uint64_t seed = 1; seed <= 30; ++seed) {
                MemoryFiles crashed = files;
                Rng rng(seed);
                crashed.simulatePowerFailure(rng);
                QCOMPARE(errorOf(crashed.readAllFiles()), QString());
                const DurableState read = recoverFrom(crashed.readAllFiles()).value().state;
                for (multipaxos::Slot slot = 3; slot < 3 + durable; ++slot)
                    QVERIFY(slot < read.snapshot.firstOpenSlot() || read.votes.contains(slot));
            }
        }
        QCOMPARE(durable, std::uint64_t{6});
        QCOMPARE(recoverFrom(files.readAllFiles()).value().state.votes.begin()->first, multipaxos::Slot{4});
    }

    void executesVotesThatAreRecordedAsChosen() {
        const auto firstOpenAfter = [](multipaxos::ChosenVotes chosen) {
            FileContentMap files = filesOf(withVotes());
            files[LogFileName] += protocols::encodeRecordBatch(multipaxos::encodeRecord(chosen));
            const DurableState read = recoverFrom(files).value().state;
            return read.votes.empty() ? read.snapshot.firstOpenSlot() : read.votes.begin()->first;
        };
        QCOMPARE(firstOpenAfter({1, 5}), multipaxos::Slot{6});
        QCOMPARE(firstOpenAfter({3, 100}), multipaxos::Slot{9});
        QCOMPARE(firstOpenAfter({4, 5}), multipaxos::Slot{3});  // the vote in slot 3 may have been overruled
    }

    void discardsTornWrite() {
        FileContentMap files = filesOf({withSession(), 1, First});
        const std::string start = files.at(LogFileName);
        const std::string appended = protocols::encodeRecordBatch(multipaxos::encodeRecord(SavePromise{Second}));
        for (std::size_t size = 0; size <= appended.size(); ++size) {
            files[LogFileName] = start + appended.substr(0, size);
            const VoteStore::Recovered read = recoverFrom(files).value();
            const bool isComplete = size == appended.size();
            QCOMPARE(read.logBytes, start.size() + (isComplete ? size : 0));
            QVERIFY(read.state.promised == (isComplete ? Second : First));
        }
    }

    void tornWriteMayContainDataThatLooksLikeWrite() {
        FileContentMap files = filesOf(withVotes());
        const std::string inner = protocols::encodeRecordBatch(multipaxos::encodeRecord(SavePromise{Second}));
        const std::string outer = protocols::encodeRecordBatch(protocols::encodeRecord(inner + "more"));
        const std::string start = files.at(LogFileName);
        files[LogFileName] = start + outer.substr(0, outer.size() - 1);
        QCOMPARE(errorOf(files), QString());
        files[LogFileName] = start + std::string(512, '\0') + inner.substr(0, protocols::BatchHeaderBytes) + "more";
        QCOMPARE(errorOf(files), QString());
    }

    void refusesDamageAcrossTheLastTwoWrites() {
        FileContentMap files = filesOf(withVotes());
        const std::string appended = protocols::encodeRecordBatch(multipaxos::encodeRecord(SavePromise{Second}));
        files[LogFileName] += appended.substr(0, appended.size() - 4) + "damaged!" + appended.substr(4);
        QVERIFY(errorOf(files).contains(u"not a torn write"));
    }

    void refusesEveryCorruptByteAndNamesTheFile() {
        FileContentMap files = filesOf(withVotes());
        const std::string appended = protocols::encodeRecordBatch(multipaxos::encodeRecord(SavePromise{Second}));
        files[LogFileName] += appended + appended;
        for (auto& [name, bytes] : files) {
            // Damage to the last write of the log cannot be told from a torn write.
            for (std::size_t at = 0; at < bytes.size() - (name == LogFileName ? appended.size() : 0); ++at) {
                bytes[at] = static_cast<char>(bytes[at] ^ 1);
                QVERIFY2(errorOf(files).contains(QString::fromStdString(name)), qPrintable(QString::number(at)));
                bytes[at] = static_cast<char>(bytes[at] ^ 1);
            }
        }
    }

    void refusesForeignOrIncompleteData() {
        const FileContentMap files = filesOf(withVotes());
        QVERIFY(errorOf(files, "server 2 with voters 1,2,3").contains(u"belongs to server 1"));
        QVERIFY(errorOf({{"log.100000001", ""}}).contains(u"ZAB data"));
        QVERIFY(errorOf({*files.find(LogFileName)}).contains(u"snapshot is missing"));
        QVERIFY(errorOf({*files.find(SnapshotFileName)}).contains(u"file is missing"));
        DurableState other = withVotes();
        ++other.snapshot.ensembleId;
        QVERIFY(errorOf({*files.find(LogFileName), *filesOf(other).find(SnapshotFileName)}).contains(u"different"));
    }
};

QTEST_APPLESS_MAIN(TestRequestLogStore)

}  // namespace tst_request_log_store

#include "tst_request_log_store.moc"
