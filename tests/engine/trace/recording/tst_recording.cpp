// Tests recordings: round trips, damaged files, the disk quota, write errors, and the golden files of the current
// format.
#include <QTest>

#include "engine/base/format.h"
#include "engine/invariants/checker.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/recording/compaction.h"
#include "engine/trace/recording/trace_window.h"
#include "engine/trace/stream/encoding.h"
#include "engine/trace/stream/stream_writer.h"
#include "engine/zookeeper/codec/client_protocol.h"
#include "tests/engine/trace/recording/recording_dump.h"
#include "tests/support/handwritten_trace.h"
#include "tests/support/recordings.h"
#include "tests/support/simulated_ensemble.h"

namespace tst_recording {

using namespace qs;
using namespace qs::trace;
using test::dump;
using test::golden;
using test::openBytes;
using test::openRecording;

namespace {

constexpr std::uint64_t NoQuota = UINT64_MAX;
/// A number of records per segment that no trace in this file reaches.
constexpr std::size_t SingleSegment = 100'000;

struct Trace {
    EnsembleSettings settings;
    std::vector<Batch> batches;
};

/// Returns a run in which node 1 is down during `writes` writes, and then catches up.
Trace traceOf(int writes) {
    test::SimulatedEnsemble ensemble({}, 0s);
    Trace out{ensemble.simulator.ensembleSettings(), {}};
    invariants::CheckerSuite suite(out.settings);
    Tables tables;
    const auto addBatch = [&](const std::string& command, test::Time span) {
        ensemble.execute(command);
        ensemble.pass(span);
        Batch& batch = out.batches.emplace_back(ensemble.simulator.takeBatch());
        tables.append(batch);
        suite.observe(batch, tables);
    };

    addBatch("heal all", 500ms);
    addBatch("client c at 3", 100ms);
    addBatch("client c: create /a 0", 50ms);
    addBatch("client c: get -w /a", 50ms);
    addBatch("kill 1", 50ms);
    for (int i = 0; i < writes; ++i)
        addBatch(fmt::format("client c: set /a {}", i), 30ms);
    addBatch("restart 1", 500ms);
    return out;
}

std::string contentsOf(const RecordingFilePtr& file) {
    return file->read(0, file->size()).value();
}

/// Returns the file of a recording that was flushed after every batch, so that it has continuation blocks.
std::string flushedRecordingOf(const Trace& trace, std::size_t segmentRecords) {
    const RecordingFilePtr file = makeMemoryFile();
    Recording recording(
        {trace.settings}, [file] { return file; }, NoQuota);
    Recorder recorder(recording, segmentRecords);
    for (const Batch& batch : trace.batches) {
        recorder.append(batch);
        recording.flush();
    }
    recording.close();
    return contentsOf(file);
}

std::string recordingOf(const Trace& trace, std::size_t segmentRecords) {
    test::MemoryRecorder memory(trace.settings, segmentRecords);
    for (const Batch& batch : trace.batches)
        memory.recorder.append(batch);
    return memory.bytes();
}

/// Lists every event number with its fields, their sizes and their enumerators, and the enumerators of the header.
std::string describeFormat() {
    std::string out;
    const auto describe = [&out]<class Field>(const char* name, const Field& field) {
        std::string bytes;
        Encoder(bytes).field(field);
        out += fmt::format(" {}:{}", name, bytes.size());
        if constexpr (std::is_enum_v<Field> && sizeof(Field) == 1 && requires { toString(field); }) {
            for (int value = 0; value <= UINT8_MAX; ++value)
                if (const auto text = toString(static_cast<Field>(value)); text != "?")
                    out += fmt::format(",{}={}", value, text);
        }
    };
    std::map<int, Event> events;
    [&]<std::size_t... I>(std::index_sequence<I...>) {
        for (const Event& event : {Event(std::in_place_index<I>)...}) {
            std::string bytes;
            Encoder(bytes).event({.seq = 1, .at = {}, .node = {}, .event = event});
            const int number = bytes.at(1);
            events[number] = event;
        }
    }
    (std::make_index_sequence<std::variant_size_v<Event>>());
    for (auto& [number, event] : events) {
        out += fmt::format("{} {}", number, eventName(event));
        visitFields(event, describe);
        out += '\n';
    }

    out += "header";
    describe("rule", Rule{});
    describe("protocol", Protocol{});
    return out + '\n';
}

}  // namespace

class TestRecording : public QObject {
    Q_OBJECT
private slots:
    /// Node 1 receives transactions that were defined many segments earlier.
    void roundTrip() {
        const Trace trace = traceOf(150);
        for (const std::size_t segmentRecords : std::initializer_list<std::size_t>{1, 40, SingleSegment}) {
            auto opened = openBytes(recordingOf(trace, segmentRecords));
            QVERIFY2(opened.ok(), opened.ok() ? "" : opened.error().message().c_str());

            Recording recording = std::move(opened).value();
            QVERIFY(!recording.problem());
            const SegmentSummary& first = recording.summary(0);
            QCOMPARE(first.electionTimes.size(), first.electionCount);
            QCOMPARE(first.faultTimes.size(), first.faultCount);
            const bool hasManySegments = recording.lastSegment() > 10;
            QCOMPARE(hasManySegments, segmentRecords != SingleSegment);

            const auto& statuses = (*recording.segment(recording.lastSegment()))->checkerStatuses;
            QCOMPARE(statuses.size(), trace.batches.back().checkerStatuses.size());
            QCOMPARE(statuses.front().evaluationCount, trace.batches.back().checkerStatuses.front().evaluationCount);
            QCOMPARE(dump(recording), dump(trace.batches));
        }
    }

    void readsVerdictUnlessDamaged() {
        std::string bytes = recordingOf(traceOf(5), 60);
        QVERIFY(!openBytes(bytes)->verdict());

        const std::size_t start = bytes.size() - RecordingEndMarker.size();
        bytes.insert(start, encodeVerdict(
                                {.time = VirtualTime{7}, .message = "failed", .faults = {{VirtualTime{3}, "kill 1"}}}));
        const auto opened = openBytes(bytes);
        QVERIFY(!opened->problem());
        QCOMPARE(opened->verdict()->faults.at(0).command, "kill 1");
        QCOMPARE(opened->trailer(), bytes.substr(start));

        for (std::size_t at = start; at < bytes.size() - RecordingEndMarker.size(); ++at) {
            std::string damaged = bytes;
            damaged[at] ^= 1;
            const auto rest = openBytes(damaged);
            QVERIFY(rest->problem());
            QVERIFY(!rest->verdict());
        }
    }

    void truncatedFileOpensUpToItsLastBlock() {
        const Trace trace = traceOf(5);
        const std::string bytes = flushedRecordingOf(trace, 60);
        const std::string whole = dump(trace.batches);
        std::size_t longest = 0;

        // Trying every size would be slow, so only the last few are all tried.
        constexpr std::size_t Stride = 7;
        const auto nextSize = [&](std::size_t size) {
            return size + Stride + 1 < bytes.size() ? size + Stride : size + 1;
        };
        for (std::size_t size = 0; size < bytes.size(); size = nextSize(size)) {
            const auto opened = openBytes(bytes.substr(0, size));
            QVERIFY((opened ? opened->problem().value() : opened.error()).message().starts_with("byte "));
            const std::string shown = opened ? dump(*opened) : std::string();
            QVERIFY(whole.starts_with(shown));
            QVERIFY(shown.size() >= longest);
            longest = shown.size();
        }
        QCOMPARE(longest, whole.size());
    }

    void everyCorruptByteIsDetected() {
        const Trace trace = traceOf(2);
        const std::string bytes = flushedRecordingOf(trace, 100);
        constexpr std::size_t Stride = 3;  // Trying every byte would be slow.
        for (std::size_t at = 0; at < bytes.size(); at += Stride) {
            std::string damaged = bytes;
            damaged[at] ^= 0x10;

            // The damage is found either when the file is opened or when its records are read.
            const auto opened = openBytes(damaged);
            std::optional<Error> error = opened ? opened->problem() : opened.error();
            if (!error) {
                Recording recording = *opened;
                TraceWindow window(recording, 0);
                (void)window.read(SIZE_MAX);
                error = window.error();
            }
            QVERIFY2(error, QByteArray::number(qulonglong{at}));
            QVERIFY2(error->message().starts_with("byte "), QByteArray::number(qulonglong{at}));
        }
    }

    void newerVersionIsRefused() {
        std::string bytes = recordingOf(traceOf(0), 100);
        bytes[RecordingMagic.size()] = 8;  // The version follows the signature.
        QCOMPARE(openBytes(bytes).error().message(),
                 "byte 8: the recording is from a newer release: it has format version 8, and Quorumscope " QS_VERSION
                 " reads versions 1 to 7");
    }

    void traceStreamIsNotARecording() {
        std::string stream;
        const StreamWriter writer(stream, traceOf(0).settings);
        QCOMPARE(readRecordingHeader(*makeMemoryFile(stream)).error().message(),
                 "byte 0: not a recording: missing QSRECORD signature");
    }

    void quotaDropsTheOldestSegments() {
        constexpr std::uint64_t Quota = 40'000;
        const Trace trace = traceOf(400);
        test::MemoryRecorder memory(trace.settings, 100, Quota);
        for (std::size_t i = 0; i + 1 < trace.batches.size(); ++i)
            memory.recorder.append(trace.batches[i]);
        QVERIFY(memory.recording.firstSegment() > 0);

        // The header, the current segment and the end marker are in memory.
        const std::vector<FileRange> contents = memory.recording.contents().value();
        std::uint64_t onDisk = 0;
        for (std::size_t i = 1; i + 2 < contents.size(); ++i)
            onDisk += contents[i].size;
        QVERIFY2(onDisk > Quota / 2, QByteArray::number(qulonglong{onDisk}));
        QVERIFY2(onDisk <= Quota, QByteArray::number(qulonglong{onDisk}));

        Recording saved = openBytes(memory.bytes()).value();
        const WindowPart part = TraceWindow(saved, 0).read(SIZE_MAX);
        QVERIFY(part.checkpoint->lastSeq > 0);

        // The path was defined in a segment that has been dropped.
        QVERIFY(dump({part.batch}).contains("path=/a"));
        QCOMPARE(part.batch.records.back().seq, trace.batches[trace.batches.size() - 2].records.back().seq);
    }

    /// Each file is a recording of its own, and together they are the whole trace, even if the writer is killed.
    void flushedFilesAreRecordings() {
        constexpr std::uint64_t Quota = 800'000;  // The trace fits, but takes several files.
        const Trace trace = traceOf(150);
        std::vector<RecordingFilePtr> files;
        Recording recording(
            {trace.settings}, [&files] { return files.emplace_back(makeMemoryFile()); }, Quota);
        Recorder recorder(recording, 200);
        for (const Batch& batch : trace.batches) {
            recorder.append(batch);
            recording.flush();
        }

        QVERIFY(files.size() > 2);
        QCOMPARE(recording.firstSegment(), 0U);
        for (const RecordingFilePtr& file : files)
            QCOMPARE(openBytes(contentsOf(file)).value().isUnfinished(), file == files.back());
        QCOMPARE(dump(openRecording(files).value()), dump(trace.batches));

        // If a file is missing, only the files after the gap are read.
        files.erase(files.end() - 2);
        QCOMPARE(dump(openRecording(files).value()), dump(openRecording({files.back()}).value()));
    }

    void blocksReproduceTheRecording() {
        const Trace trace = traceOf(50);
        test::MemoryRecorder source(trace.settings, 70);
        Recording copy(
            {trace.settings}, [] { return makeMemoryFile(); }, NoQuota, invariants::initialStatuses(Protocol::Zab));
        BlockReader reader(source.recording, 0, Compression::None);
        for (Batch batch : trace.batches) {
            batch.violations.push_back({"Z-01", batch.records.back().seq, "text"});
            batch.checkerStatuses.front().isObservable = false;
            source.recorder.append(batch);

            std::size_t violations = 0;
            for (auto block = reader.next(); !block->empty(); block = reader.next())
                violations += copy.appendBlock(*block).value().violations.size();
            QCOMPARE(violations, 1UZ);
            QVERIFY(copy.progress().endTime == batch.endTime);
            QVERIFY(!copy.progress().checkerStatuses.front().isObservable);
        }
        QCOMPARE(dump(copy), dump(trace.batches));
    }

    /// The producer refers to a text without defining it again, long after its last use.
    void textOutlivesItsSegment() {
        constexpr std::uint64_t LastSeq = 20;
        const TextRef text{1};
        Batch batch;
        batch.texts = {"remembered"};
        for (std::uint64_t seq = 1; seq <= LastSeq; ++seq) {
            const bool usesText = seq == 1 || seq == LastSeq;
            const Event event = usesText ? Event(Notice{text}) : ServingStopped{};
            batch.records.push_back({.seq = seq, .at = {}, .node = NodeId{1}, .event = event});
        }

        // With one record per segment and a quota of 0, the segment that defined the text is dropped.
        test::MemoryRecorder memory(EnsembleSettings{Membership::ofSize(3, 0)}, 1, 0);
        memory.recorder.append(batch);
        QCOMPARE(memory.recording.currentSegment().tables.text(text), "remembered");
    }

    /// A transaction that is lost with its segment must not take the tree of its successor with it.
    void treeIsRestoredAfterLostTransactions() {
        const Trace trace = traceOf(150);
        const auto lastTree = [&trace](std::uint64_t quota, std::size_t segmentRecords) {
            test::MemoryRecorder memory(trace.settings, segmentRecords, quota);
            for (const Batch& batch : trace.batches)
                memory.recorder.append(batch);
            const Segment& last = memory.recording.currentSegment();
            const TxnRef applied = checkpointAfter(last, tree::Tree()).logs.at(NodeId{1}).lastAppliedTxn;
            return last.tables.treeAfter(applied, tree::Tree()).digest();
        };
        for (const std::size_t segmentRecords : {100U, 400U, 1000U})
            QCOMPARE(lastTree(0, segmentRecords), lastTree(NoQuota, segmentRecords));
    }

    /// The transactions between two replicas are smaller than a second tree.
    void laggingReplicaAddsNoTreeToCheckpoint() {
        test::HandwrittenTrace trace;
        auto logLargeZnodes = [&, counter = 0U](int node, int count) mutable {
            tree::Txn txn;
            TxnRef last;
            for (int i = 0; i < count; ++i) {
                txn.zxid = Zxid::of(Epoch{1}, ++counter);
                txn.body =
                    tree::CreateTxn{fmt::format("/n{}", counter), tree::Data(std::string(500'000, 'x')),
                                    tree::openAcl(), tree::ZnodeKind::Persistent, static_cast<std::int32_t>(counter)};
                last = trace.txn(txn);
            }
            trace.add(node, TxnLogged{last, txn.zxid});
        };
        logLargeZnodes(1, 10);
        logLargeZnodes(2, 20);
        trace.add(3, ServingStopped{});  // The previous record has filled its segment.

        test::MemoryRecorder memory(EnsembleSettings{Membership::ofSize(3, 0)}, 1);
        memory.recorder.append(trace.takeBatch());

        const Segment& last = memory.recording.currentSegment();
        QCOMPARE(last.checkpoint.lastSeq, 2U);
        const auto hasTree = [](const TxnDefinition& txn) { return txn.entry.treeAfterTxn != nullptr; };
        QCOMPARE(std::ranges::count_if(last.tables.txns(), hasTree), 1);
    }

    void checkpointKeepsProcessOfRenamedAndResumedSession() {
        test::SimulatedEnsemble ensemble;
        const auto connect = [&](std::uint32_t connection, SessionId session) {
            codec::ConnectRequest request;
            request.timeoutMs = 30'000;
            request.session = session;
            request.password = codec::sessionPassword(session, {});
            ensemble.execute(fmt::format("conn {} open {}", connection, connection));
            ensemble.execute(command::SendClientBytes{{connection}, codec::encodeConnectRequest(request)});
            ensemble.pass(500ms);
        };
        test::MemoryRecorder memory(ensemble.simulator.ensembleSettings(), SingleSegment, NoQuota);

        connect(1, {});
        ensemble.execute("name conn 1 python3 process 8812 worker.py");
        ensemble.execute("name conn 1 billing");
        const Batch first = ensemble.simulator.takeBatch();
        const auto opened = std::ranges::find_if(first.records, [](const Record& r) { return as<SessionOpened>(r); });
        memory.recorder.append(first);

        ensemble.execute("conn 1 close");
        connect(2, as<SessionOpened>(*opened)->session);
        ensemble.execute("name conn 2 orders");
        memory.recorder.append(ensemble.simulator.takeBatch());

        const Segment& segment = memory.recording.currentSegment();
        std::string commands;
        for (const Record& record : checkpointAfter(segment, tree::Tree()).retained)
            if (const auto* issued = as<CommandIssued>(record)) commands += segment.tables.text(issued->text) + '\n';
        QCOMPARE(commands, "name conn 1 python3 process 8812 worker.py\nname conn 1 billing\nname conn 2 orders\n");
    }

    void oversizedSegmentSparesOlderFiles() {
        const Trace trace = traceOf(100);
        constexpr std::uint64_t Quota = 2'000;  // The older file fits, but the trace's only segment does not.
        constexpr std::uint64_t OlderFileBytes = 500;
        test::MemoryRecorder memory(trace.settings, SingleSegment, Quota);
        memory.recording.addOlderFile(makeMemoryFile(std::string(OlderFileBytes, 'x')));

        for (const Batch& batch : trace.batches)
            memory.recorder.append(batch);
        memory.recording.flush();
        QVERIFY(!memory.recording.isStored());
        QCOMPARE(memory.recording.diskBytes(), OlderFileBytes);
    }

    void writeErrorKeepsTheNewestSegments() {
        const Trace trace = traceOf(100);
        Recording recording(
            {trace.settings},
            [] {
                return Result<RecordingFilePtr>(Error{"cache", "disk full"});
            },
            NoQuota);
        Recorder recorder(recording, 100);
        for (const Batch& batch : trace.batches)
            recorder.append(batch);

        QCOMPARE(recording.problem().value().message(), "cache: disk full");
        QCOMPARE(recording.lastSegment() - recording.firstSegment(), 2UZ);
        const WindowPart part = TraceWindow(recording, recording.firstSegment()).read(SIZE_MAX);
        QCOMPARE(part.batch.records.back().seq, trace.batches.back().records.back().seq);
        QVERIFY(recording.contents().ok());
    }

    /// Events, fields and enumerators may be appended, but no existing one may change.
    void eventNumbersAndFieldsAreStable() {
        const QStringList current = QString::fromStdString(describeFormat()).split(u'\n');
        for (const QString& line : QString::fromStdString(golden("events.txt", describeFormat())).split(u'\n')) {
            const QStringList words = line.split(u' ');
            const auto isSame = [&words](const QString& other) {
                return std::ranges::equal(words, other.split(u' ').mid(0, words.size()),
                                          [](const QString& before, const QString& now) {
                                              return now == before || now.startsWith(before + u',');
                                          });
            };
            QVERIFY2(std::ranges::any_of(current, isSame), qPrintable(line));
        }
    }

    void opensAfterJumpOfWallClock() {
        Trace trace = traceOf(1);
        std::vector<Record>& records = trace.batches.back().records;
        records.push_back(
            {.seq = records.back().seq + 1, .at = records.back().at, .node = {}, .event = WallClockChanged{1}});

        Result<Recording> recording = openBytes(recordingOf(trace, 60));
        QVERIFY(recording.ok());
        QCOMPARE(dump(std::move(recording).value()), dump(trace.batches));
    }

    void goldenFilesStillOpen() {
        checkGoldenFiles(ProxyCoverage, "version7_apache.qsrec");
        checkGoldenFiles({}, "version7.qsrec", "symptoms");
    }

private:
    static void checkGoldenFiles(const Coverage& coverage, const char* recordingName,
                                 const std::optional<std::string>& symptoms = {}) {
        Trace trace = traceOf(2);
        trace.settings.coverage = coverage;
        trace.batches.front().symptoms = symptoms;
        const std::string expected = golden("records.txt", dump(trace.batches));
        Recording recording = openBytes(golden(recordingName, flushedRecordingOf(trace, 60))).value();
        QVERIFY(recording.header().settings.coverage == coverage);
        std::optional<std::string> stored;
        for (std::size_t i = recording.firstSegment(); i <= recording.lastSegment(); ++i)
            appendSymptoms(stored, recording.symptoms(i));
        QVERIFY(stored == symptoms);
        QCOMPARE(dump(std::move(recording)), expected);
    }
};

QTEST_GUILESS_MAIN(TestRecording)

}  // namespace tst_recording

#include "tst_recording.moc"
