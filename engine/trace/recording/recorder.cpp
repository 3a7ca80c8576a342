#include "engine/trace/recording/recorder.h"

#include <algorithm>
#include <span>

#include "engine/base/overload.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/recording/compaction.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::trace {

namespace {

constexpr std::size_t EncodedRecordBytes = 48;
constexpr std::size_t EncodedZnodeBytes = 80;  ///< The size of a znode in a snapshot, without its path and data.
/// A segment ends once its transactions and texts are this many times as large as a full set of records.
constexpr std::size_t MaxContentFactor = 4;
/// A checkpoint is at most this many times as large as the rest of its segment.
constexpr std::size_t MaxCheckpointFactor = 4;
/// With rare checkpoints, the rest of a segment is this many times as large as its checkpoint, up to a limit that
/// bounds the memory for the newest segments.
constexpr std::size_t RareContentFactor = 2;
constexpr std::size_t MaxRareContentBytes = 128UZ << 20U;
/// An imported transaction brings its predecessors with it, up to one that the segment has, if there are at most this
/// many, and they have at most this size or that of the tree. Otherwise it needs a tree.
constexpr std::size_t MaxLinkedTxns = 4096;
constexpr std::size_t MaxLinkedBytes = 4UZ << 20U;
/// A tree is taken up to this many transactions and bytes before the imported transaction, so that the transaction log
/// of an idle ensemble still shows its latest entries.
constexpr std::size_t MaxContextTxns = 64;
constexpr std::size_t MaxContextBytes = 256UZ << 10U;

std::size_t encodedSize(const tree::Tree& tree) {
    return tree.size() * EncodedZnodeBytes + static_cast<std::size_t>(tree.approximateDataSize());
}

void addToSummary(const Record& record, SegmentSummary& summary) {
    summary.lastSeq = record.seq;
    summary.endTime = record.at;
    if (isOneOf<Committed, ValueChosen, VersionStored>(record.event)) ++summary.commitCount;
    const auto add = [&record](std::uint32_t& count, std::vector<VirtualTime>& times) {
        if (++count <= SegmentSummary::MaxTimes) times.push_back(record.at);
    };
    if (as<EpochEstablished>(record)) add(summary.electionCount, summary.electionTimes);
    const auto* fault = as<FaultChanged>(record);
    if (as<NodeKilled>(record) || (fault && fault->on && typeOf(fault->kind).impact == FaultImpact::Silences))
        add(summary.faultCount, summary.faultTimes);
}

}  // namespace

Recorder::Recorder(Recording& recording, std::size_t segmentRecords, Checkpoints checkpoints)
    : m_recording(recording),
      m_segmentRecords(segmentRecords),
      m_checkpoints(checkpoints),
      m_initialTree(recording.header().settings.firstSequenceNumber) {}

void Recorder::append(const Batch& batch) {
    m_beforeBatch = m_defined;
    const std::size_t firstSegment = m_recording.lastSegment();
    // The batch's symptoms go into its last segment, but the earlier ones must also say that a detector has run.
    if (batch.symptoms) appendSymptoms(m_recording.currentSegment().symptoms, "");
    auto narration = batch.narrations.begin();
    const auto addNarrationsBefore = [&](std::uint64_t seq) {
        for (; narration != batch.narrations.end() && narration->precedingSeq < seq; ++narration)
            m_recording.currentSegment().narrations.push_back(*narration);
    };
    // New entries are defined when they are first used, because a large batch spans several segments.
    const auto useText = [&](TextRef ref) {
        while (m_defined.texts < ref.index)
            defineNextText(batch);
        import(ref, m_recording.currentSegment());
    };
    const auto useTxn = [&](TxnRef ref) {
        while (m_defined.txns < ref.index)
            defineNextTxn(batch);
        import(ref, m_recording.currentSegment());
    };
    for (Record record : batch.records) {
        addNarrationsBefore(record.seq);
        if (isSegmentFull()) startSegment();
        forEachReference(record.event, useText, useTxn);
        appendRecord(record);
    }
    addNarrationsBefore(UINT64_MAX);
    while (m_defined.texts - m_beforeBatch.texts < batch.texts.size())
        defineNextText(batch);
    while (m_defined.txns - m_beforeBatch.txns < batch.txns.size())
        defineNextTxn(batch);
    Segment& current = m_recording.currentSegment();
    current.summary.endTime = std::max(current.summary.endTime, batch.endTime);
    for (const Violation& violation : batch.violations)
        if (current.violations.size() < Recording::MaxViolations) current.violations.push_back(violation);
    appendSymptoms(current.symptoms, batch.symptoms);
    if (batch.carriedSymptoms && m_recording.lastSegment() != firstSegment)
        appendSymptoms(current.symptoms, *batch.carriedSymptoms);
    if (!batch.checkerStatuses.empty()) current.checkerStatuses = batch.checkerStatuses;
}

bool Recorder::isSegmentFull() const {
    const std::size_t count = m_recording.currentSegment().records.size();
    if (count == MaxSegmentEntries / 2) return true;

    const std::size_t contentBytes = m_bytes - m_checkpointBytes;
    const bool isLong =
        count >= m_segmentRecords || contentBytes >= m_segmentRecords * EncodedRecordBytes * MaxContentFactor;
    return isLong && contentBytes >= minContentBytes();
}

std::size_t Recorder::minContentBytes() const {
    const std::size_t frequent = (m_checkpointBytes + MaxCheckpointFactor - 1) / MaxCheckpointFactor;
    if (m_checkpoints == Checkpoints::Frequent) return frequent;

    std::uint64_t rare = std::min(m_checkpointBytes * RareContentFactor, MaxRareContentBytes);
    // A segment that outgrew the disk limit could not be stored at all.
    const std::uint64_t limit = m_recording.maxDiskBytes();
    if (limit > m_checkpointBytes) rare = std::min(rare, (limit - m_checkpointBytes) / 2);
    return std::max(frequent, static_cast<std::size_t>(rare));
}

void Recorder::appendRecord(const Record& record) {
    Segment& current = m_recording.currentSegment();
    QS_CHECK(record.seq == current.summary.lastSeq + 1);
    current.tables.parseCommand(record);
    current.records.push_back(record);
    // The previous batch may have ended later than this record, and the format requires ascending times.
    current.records.back().at = std::max(record.at, current.summary.startTime);
    addToSummary(current.records.back(), current.summary);
    m_bytes += EncodedRecordBytes;
}

void Recorder::startSegment() {
    m_previous = *m_recording.segment(m_recording.lastSegment());
    auto next = std::make_shared<Segment>();
    next->checkpoint = checkpointAfter(*m_previous, m_initialTree);
    if (canDiverge(m_recording.header().settings))
        next->checkpoint.divergedTrees = divergedTreesAfter(*m_previous, m_initialTree);
    const Checkpoint& checkpoint = next->checkpoint;
    next->summary = {checkpoint.lastSeq + 1, checkpoint.lastSeq, checkpoint.time, checkpoint.time};
    next->checkerStatuses = m_previous->checkerStatuses;
    if (m_previous->symptoms) next->symptoms.emplace();
    next->records.reserve(m_segmentRecords);
    m_bytes = checkpoint.retained.size() * EncodedRecordBytes;
    for (const auto& [node, replica] : checkpoint.divergedTrees) {
        for (const TreePtr& tree : replica.trees())
            m_bytes += encodedSize(*tree);
    }
    // Import the oldest transactions first, so that newer ones can link to them.
    std::vector<TxnRef> txns;
    for (Record record : checkpoint.retained) {
        forEachReference(
            record.event, [&](TextRef ref) { import(ref, *next); }, [&](TxnRef ref) { txns.push_back(ref); });
        next->tables.parseCommand(record);
    }
    for (const auto& [node, log] : checkpoint.logs)
        txns.insert(txns.end(), {log.lastLoggedTxn, log.lastDurableTxn, log.lastAppliedTxn, log.lastCommittedTxn});
    std::ranges::sort(txns);
    for (const TxnRef txn : txns)
        import(txn, *next);
    m_checkpointBytes = m_bytes;
    m_sizes.push_back(m_defined);
    m_recording.startSegment(std::move(next));
    while (m_sizes.size() > m_recording.lastSegment() - m_recording.firstSegment())
        m_sizes.pop_front();
}

// --- Truncation ------------------------------------------------------------------------------------------------------

Recorder::Mark Recorder::mark() const {
    const Segment& current = m_recording.currentSegment();
    return {m_recording.lastSegment(), current.summary, current.checkerStatuses, current.end(), m_defined, m_bytes,
            m_checkpointBytes};
}

bool Recorder::truncate(const Mark& mark) {
    if (mark.segment < m_recording.firstSegment()) return false;
    const auto source = m_recording.segment(mark.segment);
    const auto previous = mark.segment > m_recording.firstSegment() ? m_recording.segment(mark.segment - 1)
                                                                    : Result<SegmentPtr>(SegmentPtr());
    if (!source || !previous) return false;
    const Segment& whole = **source;
    auto kept = std::make_shared<Segment>();
    kept->summary = mark.summary;
    kept->checkpoint = whole.checkpoint;
    kept->checkerStatuses = mark.checkerStatuses;
    for (const TextDefinition& text : std::span(whole.tables.texts()).first(mark.position.texts))
        kept->tables.add(text);
    for (const TxnDefinition& txn : std::span(whole.tables.txns()).first(mark.position.txns))
        kept->tables.add(txn);
    const auto copyFirst = [](const auto& from, std::size_t count, auto& to) {
        to.assign(from.begin(), from.begin() + static_cast<std::ptrdiff_t>(count));
    };
    copyFirst(whole.records, mark.position.records, kept->records);
    copyFirst(whole.narrations, mark.position.narrations, kept->narrations);
    copyFirst(whole.violations, mark.position.violations, kept->violations);
    if (whole.symptoms) kept->symptoms = whole.symptoms->substr(0, mark.position.symptomBytes);
    m_sizes.resize(m_sizes.size() - (m_recording.lastSegment() - mark.segment));
    m_recording.replaceFrom(mark.segment, std::move(kept));
    m_previous = *previous;
    m_recentTexts.clear();  // The segments have them too.
    m_recentTextBytes = 0;
    m_defined = mark.defined;
    m_bytes = mark.bytes;
    m_checkpointBytes = mark.checkpointBytes;
    return true;
}

// --- Table entries ---------------------------------------------------------------------------------------------------

void Recorder::defineNextText(const Batch& batch) {
    const Text& text = batch.texts.at(m_defined.texts - m_beforeBatch.texts);
    m_recording.currentSegment().tables.add(TextDefinition{{++m_defined.texts}, {text}});
    m_bytes += text.english.size();
    m_recentTextBytes += m_recentTexts.emplace_back(text).english.size();
    for (;
         m_recentTexts.size() > 2 * Interner::MaxIndexedTexts || m_recentTextBytes > 2 * Interner::MaxIndexedTextBytes;
         m_recentTexts.pop_front())
        m_recentTextBytes -= m_recentTexts.front().english.size();
}

void Recorder::defineNextTxn(const Batch& batch) {
    const TxnEntry& entry = batch.txns.at(m_defined.txns - m_beforeBatch.txns);
    Segment& current = m_recording.currentSegment();
    import(entry.previous, current);
    const std::uint64_t before = entry.previous ? current.tables.find(entry.previous)->position : 0;
    addTxn({{++m_defined.txns}, entry, before + 1}, current);
}

void Recorder::addTxn(TxnDefinition txn, Segment& to) {
    m_bytes += contentSize(*txn.entry.txn);
    if (const TreePtr& tree = txn.entry.treeAfterTxn) m_bytes += encodedSize(*tree);
    to.tables.add(std::move(txn));
}

template <class Ref>
SegmentPtr Recorder::findSource(Ref ref, std::uint32_t TableSizes::*size) {
    if (m_previous && m_previous->tables.find(ref)) return m_previous;
    while (m_sizes.size() > m_recording.lastSegment() - m_recording.firstSegment())
        m_sizes.pop_front();
    const auto defining = std::ranges::lower_bound(m_sizes, ref.index, {}, size);
    const auto source =
        m_recording.segment(m_recording.firstSegment() + static_cast<std::size_t>(defining - m_sizes.begin()));
    return source && (*source)->tables.find(ref) ? *source : nullptr;
}

void Recorder::import(TextRef ref, Segment& to) {
    if (ref.index == 0 || to.tables.find(ref)) return;
    if (const std::size_t age = m_defined.texts - ref.index; age < m_recentTexts.size()) {
        to.tables.add(TextDefinition{ref, {m_recentTexts[m_recentTexts.size() - 1 - age]}});
    } else {
        const SegmentPtr source = findSource(ref, &TableSizes::texts);
        to.tables.add(source ? *source->tables.find(ref) : TextDefinition{ref, {"?"}});
    }
    m_bytes += to.tables.text(ref).size();
}

void Recorder::import(TxnRef ref, Segment& to) {
    if (!ref || to.tables.find(ref)) return;
    const SegmentPtr source = findSource(ref, &TableSizes::txns);
    if (!source) return addTxn({ref, {tree::placeholderTxn({}), {}}, 1}, to);

    std::vector<const TxnDefinition*> chain;                                                       // newest first
    const auto canLinkTo = [&to](TxnRef previous) { return to.tables.zxid(previous) != Zxid{}; };  // not if it is lost
    bool isLinked = false;
    std::size_t chainBytes = 0;
    for (const TxnDefinition* txn = source->tables.find(ref); txn && !isLinked && chain.size() < MaxLinkedTxns;
         txn = source->tables.find(txn->entry.previous)) {
        chain.push_back(txn);
        chainBytes += contentSize(*txn->entry.txn);
        isLinked = canLinkTo(txn->entry.previous);
        if (!isLinked && to.tables.find(txn->entry.previous)) break;
    }
    // A replica that lags must not cost a second copy of a large tree.
    if (isLinked && chainBytes > MaxLinkedBytes)
        isLinked = chainBytes <= encodedSize(source->tables.treeAfter(ref, m_initialTree));

    if (!isLinked) {
        std::size_t length = 1;
        for (std::size_t bytes = 0; length < std::min(chain.size(), MaxContextTxns); ++length)
            if ((bytes += contentSize(*chain[length]->entry.txn)) > MaxContextBytes) break;
        chain.resize(length);
    }

    for (auto each = chain.rbegin(); each != chain.rend(); ++each) {
        TxnDefinition txn = **each;
        if (canLinkTo(txn.entry.previous)) {
            txn.entry.treeAfterTxn = nullptr;
        } else if (txn.entry.previous && !txn.entry.treeAfterTxn) {
            txn.entry.treeAfterTxn =
                std::make_shared<const tree::Tree>(source->tables.treeAfter(txn.ref, m_initialTree));
        }
        if (txn.entry.treeAfterTxn && to.tables.find(txn.entry.previous)) txn.entry.previous = {};
        addTxn(std::move(txn), to);
    }
}

Result<std::string> encodeRecording(const EnsembleSettings& settings, const Batch& trace) {
    Recording recording(
        {settings}, [] { return makeMemoryFile(); }, UINT64_MAX);
    Recorder(recording).append(trace);
    const auto contents = recording.problem() ? *recording.problem() : recording.contents();
    QS_TRY(contents);
    std::string out;
    for (const FileRange& range : *contents)
        out += *range.file->read(range.offset, range.size);
    return out;
}

}  // namespace qs::trace
