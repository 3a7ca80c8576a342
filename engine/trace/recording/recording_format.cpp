#include "engine/trace/recording/recording_format.h"

#include <libdeflate.h>

#include <algorithm>
#include <memory>
#include <span>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/recording/record_packer.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::trace {

namespace {

constexpr std::string_view BlockMagic = "QSEG";
constexpr std::string_view ContinuationMagic = "QCON";
constexpr std::size_t MaxSummaryBytes = 16UZ << 20U;
constexpr std::size_t MaxPayloadBytes = 1UZ << 30U;
constexpr std::size_t MaxDeflateRatio = 1032;  ///< DEFLATE cannot expand data by a larger factor.
constexpr std::size_t TypicalRecordBytes = 24;
constexpr int MaxTextDepth = 4;
constexpr std::uint64_t MaxSeq = std::uint64_t{1} << 62U;

Error errorAt(std::uint64_t offset, std::string problem) {
    return {fmt::format("byte {}", offset), std::move(problem)};
}

// --- Encoding --------------------------------------------------------------------------------------------------------

template <class List, class Write>
void encodeList(Encoder& out, const List& list, Write write) {
    out.count(list.size());
    for (const auto& each : list)
        write(each);
}

template <class Element>
std::span<const Element> tailOf(const std::vector<Element>& list, std::size_t from) {
    return std::span(list).subspan(from);
}

void encodeText(Encoder& out, const Text& text) {
    out.bytes(text.english);
    out.bytes(text.phrase == Phrase::None ? std::string_view() : nameOf(text.phrase));
    encodeList(out, text.parts, [&out](const Text& part) { encodeText(out, part); });
}

/// Sequence numbers, times and causes are stored as differences, which compress much better.
void encodeRecords(std::string& bytes, std::span<const Record> records) {
    Encoder(bytes).count(records.size());
    RecordPacker packer;
    const Record none;
    const Record* before = &none;
    for (const Record& record : records) {
        packer.pack({record.seq - before->seq, static_cast<std::uint64_t>(record.at.us - before->at.us),
                     record.cause == 0 ? 0 : record.seq - record.cause},
                    record, bytes);
        before = &record;
    }
}

std::string encodeSummary(const Segment& segment, const SegmentPosition& from) {
    std::string bytes;
    Encoder out(bytes);
    const SegmentSummary& summary = segment.summary;
    out.integer(summary.firstSeq);
    out.integer(summary.lastSeq);
    out.field(summary.startTime);
    out.field(summary.endTime);
    for (const std::uint32_t count : {summary.commitCount, summary.electionCount, summary.faultCount})
        out.integer(count);
    encodeList(out, tailOf(segment.violations, from.violations), [&out](const Violation& violation) {
        out.bytes(violation.checkerId);
        out.integer(violation.recordSeq);
        encodeText(out, violation.text);
    });
    for (const auto* times : {&summary.electionTimes, &summary.faultTimes})
        encodeList(out, *times, [&out](VirtualTime time) { out.field(time); });
    if (segment.symptoms) out.bytes(std::string_view(*segment.symptoms).substr(from.symptomBytes));
    return bytes;
}

void encodeCheckpoint(std::string& bytes, const Checkpoint& checkpoint) {
    encodeRecords(bytes, checkpoint.retained);
    Encoder out(bytes);
    encodeList(out, checkpoint.logs, [&out](const auto& log) {
        out.field(log.first);
        LogPosition position = log.second;
        const auto write = [&out](const char*, const auto& field) { out.field(field); };
        fields(write, position);
    });
    encodeList(out, checkpoint.clients, [&out](const auto& client) {
        out.bytes(client.first);
        out.integer(client.second.requestCount);
        out.field(client.second.session);
    });
}

void encodeTree(Encoder& out, const TreePtr& tree) {
    out.field(tree != nullptr);
    if (!tree) return;

    out.field(tree->lastZxid());
    out.bytes(codec::encodeSnapshot(*tree));
}

void encodeDivergedTrees(Encoder& out, const DivergedTrees::Replicas& replicas) {
    out.count(replicas.size());
    for (const auto& [node, replica] : replicas) {
        out.field(node);
        encodeTree(out, replica.current);
        for (const ReplicaTrees::Snapshots* snapshots : replica.snapshotLists()) {
            out.count(snapshots->size());
            for (const auto& [zxid, tree] : *snapshots) {
                out.field(zxid);
                encodeTree(out, tree);
            }
        }
    }
}

std::string encodePayload(const Segment& segment, const std::optional<SegmentPosition>& position) {
    const SegmentPosition from = position.value_or(SegmentPosition());
    std::string bytes;
    std::size_t expectedBytes = (segment.records.size() - from.records) * TypicalRecordBytes;
    for (const TxnDefinition& txn : tailOf(segment.tables.txns(), from.txns))
        expectedBytes += contentSize(*txn.entry.txn);
    bytes.reserve(expectedBytes);
    Encoder out(bytes);
    encodeList(out, tailOf(segment.tables.texts(), from.texts), [&out](const TextDefinition& text) {
        out.field(text.ref);
        encodeText(out, text.entry.text);
    });
    encodeList(out, tailOf(segment.tables.txns(), from.txns), [&out](const TxnDefinition& txn) {
        out.field(txn.ref);
        out.field(txn.entry.previous);
        out.integer(txn.position);
        out.txn(*txn.entry.txn);
        out.field(txn.entry.treeAfterTxn != nullptr);
        if (txn.entry.treeAfterTxn) out.bytes(codec::encodeSnapshot(*txn.entry.treeAfterTxn));
    });
    if (!position) encodeCheckpoint(bytes, segment.checkpoint);
    encodeRecords(bytes, tailOf(segment.records, from.records));
    encodeList(out, tailOf(segment.narrations, from.narrations), [&out](const Narration& narration) {
        out.field(narration.at);
        out.integer(narration.precedingSeq);
        out.bytes(narration.message.text);
        out.bytes(narration.message.chinese);
    });
    encodeList(out, segment.checkerStatuses, [&out](const CheckerStatus& status) {
        out.bytes(status.id);
        for (const std::uint64_t count : {status.evaluationCount, status.exercisedCount, status.violationCount})
            out.integer(count);
    });
    for (const CheckerStatus& status : segment.checkerStatuses)
        out.field(status.isObservable);
    if (!position && !segment.checkpoint.divergedTrees.empty())
        encodeDivergedTrees(out, segment.checkpoint.divergedTrees);
    return bytes;
}

/// Level 0 only copies the bytes.
std::string deflate(std::string_view bytes, int level) {
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(level), libdeflate_free_compressor);
    QS_CHECK(compressor);
    // The output is usually far smaller than its bound, so most of this memory is never touched.
    const std::size_t bound = libdeflate_deflate_compress_bound(compressor.get(), bytes.size());
    const auto out = std::make_unique_for_overwrite<char[]>(bound);
    return {out.get(), libdeflate_deflate_compress(compressor.get(), bytes.data(), bytes.size(), out.get(), bound)};
}

/// Returns false for a large payload that is random or compressed already, judging by samples. Trying to compress 100
/// MB of such data takes seconds.
bool isWorthCompressing(std::string_view bytes) {
    constexpr std::size_t SampleCount = 16;
    constexpr std::size_t SampleBytes = 2048;
    constexpr std::size_t MinSampledBytes = 8 * SampleCount * SampleBytes;
    constexpr std::size_t MaxWorthwhilePercent = 90;
    if (bytes.size() < MinSampledBytes) return true;

    std::string samples;
    for (std::size_t i = 0; i < SampleCount; ++i)
        samples += bytes.substr(bytes.size() / SampleCount * i, SampleBytes);
    return deflate(samples, 1).size() * 100 <= samples.size() * MaxWorthwhilePercent;
}

std::string compressPayload(std::string_view bytes, Compression compression) {
#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
    compression = Compression::None;  // A fuzzer can only mutate uncompressed data usefully.
#endif
    return deflate(bytes, compression == Compression::Fast && isWorthCompressing(bytes) ? 1 : 0);
}

// --- Decoding --------------------------------------------------------------------------------------------------------

template <class Read>
void decodeList(Decoder& in, Read read) {
    const auto count = in.integer<std::uint32_t>();
    if (count > MaxSegmentEntries) in.fail("list is too long");
    for (std::uint32_t i = 0; i < count && in.ok(); ++i)
        read();
}

/// A phrase that this version does not know, or whose arguments have changed, becomes literal English text.
Text decodeText(Decoder& in, int depth = 0) {
    constexpr std::size_t MaxParts = 16;
    const std::string_view english = in.bytes();
    const std::string_view name = in.bytes();
    std::vector<Text> parts;
    decodeList(in, [&] {
        if (depth == MaxTextDepth || parts.size() == MaxParts) return in.fail("text has too many parts");
        parts.push_back(decodeText(in, depth + 1));
    });
    const auto phrase = name.empty() ? std::nullopt : phraseFromName(name);
    const bool isKnown = phrase && *phrase != Phrase::None && placeholderCount(*phrase) == parts.size();
    return isKnown ? Text(*phrase, std::move(parts)) : Text(english);
}

class PayloadDecoder {
public:
    PayloadDecoder(std::string_view payload, const EnsembleSettings& settings, const Migration& migration, Segment& out)
        : m_in(payload, 0),
          m_limits{.members = settings.membership.allMembers().unite(out.servers),
                   .protocol = settings.protocol,
                   .mayLackFields = true},
          m_migration(migration),
          m_out(out) {}

    /// `summary` is that of the block. Returns the first error. Its location is an offset in the payload.
    Result<void> decode(const SegmentSummary& summary, bool isContinuation,
                        const std::vector<CheckerStatus>& checkers) {
        decodeList(m_in, [this] { readText(); });
        decodeList(m_in, [this] { readTxn(); });
        if (!isContinuation) readCheckpoint(summary);
        const std::uint64_t firstSeq = summary.firstSeq + m_out.records.size();
        const VirtualTime start = m_out.records.empty() ? summary.startTime : m_out.records.back().at;
        const std::vector<Record> records = readRecords(firstSeq, summary.lastSeq, start, summary.endTime);
        if (firstSeq + records.size() != summary.lastSeq + 1) m_in.fail("records are missing");
        decodeList(m_in, [&] { readNarration(summary); });
        const std::vector<CheckerStatus> statuses = readStatuses(checkers);
        if (!isContinuation && !m_in.atEnd()) decodeList(m_in, [this] { readReplicaTrees(); });
        if (!m_in.atEnd()) m_in.fail("unexpected data after the last list", m_in.at());
        if (!m_in.ok()) return m_in.error();
        m_out.summary = summary;
        m_out.records.append_range(records);
        m_out.checkerStatuses = statuses;
        m_out.servers = m_limits.members;
        return {};
    }

private:
    void readCheckpoint(const SegmentSummary& summary) {
        Checkpoint& checkpoint = m_out.checkpoint;
        checkpoint.lastSeq = summary.firstSeq - 1;
        checkpoint.time = summary.startTime;
        checkpoint.retained = readRecords(1, checkpoint.lastSeq, {}, summary.startTime);
        decodeList(m_in, [this] { readLogPosition(); });
        decodeList(m_in, [&] {
            ClientProgress& client = checkpoint.clients[std::string(m_in.bytes())];
            client.requestCount = m_in.integer<std::uint64_t>();
            client.session.value = m_in.integer<std::int64_t>();
        });
    }

    void checkDefined(OneOf<TextRef, TxnRef> auto ref) {
        if (ref.index != 0 && !m_out.tables.find(ref)) m_in.fail("reference to an undefined table entry");
    }

    void readText() {
        const TextRef ref{m_in.integer<std::uint32_t>()};
        if (ref.index == 0 || m_out.tables.find(ref)) m_in.fail("invalid text number");
        m_out.tables.add(TextDefinition{ref, {decodeText(m_in)}});
    }

    void readTxn() {
        TxnDefinition txn;
        txn.ref.index = m_in.integer<std::uint32_t>();
        if (!txn.ref || m_out.tables.find(txn.ref)) m_in.fail("invalid transaction number");
        txn.entry.previous.index = m_in.integer<std::uint32_t>();
        if (txn.entry.previous >= txn.ref) m_in.fail("transaction precedes its predecessor");
        txn.position = m_in.integer<std::uint64_t>();
        if (txn.position == 0 || txn.position > txn.ref.index) m_in.fail("invalid position in the history");
        txn.entry.txn = m_in.txn();
        if (m_in.boolean()) {  // false after an error
            txn.entry.treeAfterTxn = m_in.snapshot(txn.entry.txn->zxid);
        } else {
            checkDefined(txn.entry.previous);
        }
        if (m_in.ok()) m_out.tables.add(std::move(txn));
    }

    /// Reads records whose sequence numbers and times are in the given closed ranges.
    std::vector<Record> readRecords(std::uint64_t firstSeq, std::uint64_t lastSeq, VirtualTime from, VirtualTime to) {
        Record record;
        const auto readPrefix = [&](Decoder& in) {
            const auto distance = in.integer<std::uint64_t>();
            if (distance == 0 || distance > lastSeq - record.seq || record.seq + distance < firstSeq)
                return in.fail("invalid record number");
            record.seq += distance;
            const VirtualTime elapsed = in.timestamp();
            if (elapsed > to - record.at || record.at + elapsed < from) return in.fail("invalid timestamp");
            record.at = record.at + elapsed;
            const auto causeDistance = in.integer<std::uint64_t>();
            if (causeDistance >= record.seq) return in.fail("invalid cause");
            record.cause = causeDistance == 0 ? 0 : record.seq - causeDistance;
        };

        const Migration::RecordList list = m_migration.readRecordList(m_in);
        if (list.count > MaxSegmentEntries) m_in.fail("list is too long");

        std::vector<Record> out;
        RecordPacker packer;
        std::string plain;
        for (std::uint32_t i = 0; i < list.count && m_in.ok(); ++i) {
            if (!list.isPacked) plain = Migration::readPlainRecord(m_in, m_limits.protocol);
            const std::string_view bytes = list.isPacked ? packer.unpack(m_in) : plain;

            Decoder prefix(bytes, 0);
            readPrefix(prefix);
            if (!prefix.ok()) m_in.fail(prefix.error().text.english);
            if (!m_in.ok()) break;

            readEvent(bytes.substr(prefix.at()), record);
            out.push_back(record);
        }
        return out;
    }

    /// Requires: `record` has its time.
    void readEvent(std::string_view bytes, Record& record) {
        std::string converted;
        if (m_migration.isNeeded()) {
            converted = Migration::convertEvent(bytes, record.at);
            bytes = converted;
        }

        Decoder in(bytes, 0);
        in.event(record, m_limits);
        if (!in.ok()) return m_in.fail(in.error().text.english);

        const auto check = [this](auto ref) { checkDefined(ref); };
        forEachReference(record.event, check, check);
        if (m_migration.isNeeded()) m_migration.convertRecord(record, m_out.tables);
        m_out.tables.parseCommand(record);
    }

    void readLogPosition() {
        const NodeId node = NodeId::fromByte(m_in.integer<std::uint8_t>());
        if (!node.canBeTraced() || !m_limits.members.contains(node))
            return m_in.fail("node is not a member of the ensemble");
        const auto read = overload{
            [this](const char*, bool& field) { field = m_in.boolean(); },
            [this](const char*, Zxid& field) { field.value = m_in.integer<decltype(field.value)>(); },
            [this](const char*, VirtualTime& field) { field = m_in.timestamp(); },
            [this](const char*, TxnRef& field) { checkDefined(field = {m_in.integer<std::uint32_t>()}); },
        };
        fields(read, m_out.checkpoint.logs[node]);
    }

    TreePtr readTree() {
        if (!m_in.boolean()) return nullptr;
        return m_in.snapshot(Zxid{m_in.integer<std::uint64_t>()});
    }

    void readReplicaTrees() {
        ReplicaTrees& replica = m_out.checkpoint.divergedTrees[NodeId::fromByte(m_in.integer<std::uint8_t>())];
        replica.current = readTree();
        for (ReplicaTrees::Snapshots* snapshots : replica.snapshotLists()) {
            decodeList(m_in, [&] {
                const Zxid zxid{m_in.integer<std::uint64_t>()};
                snapshots->emplace(zxid, readTree());
            });
        }
    }

    void readNarration(const SegmentSummary& summary) {
        Narration narration;
        narration.at = m_in.timestamp();
        narration.precedingSeq = m_in.integer<std::uint64_t>();
        if (narration.precedingSeq > summary.lastSeq) m_in.fail("narration follows a later record");
        narration.message.text = m_in.bytes();
        narration.message.chinese = m_in.bytes();
        m_out.narrations.push_back(std::move(narration));
    }

    std::vector<CheckerStatus> readStatuses(const std::vector<CheckerStatus>& checkers) {
        std::vector<CheckerStatus> out;
        decodeList(m_in, [&] {
            const auto known = std::ranges::find(checkers, m_in.bytes(), &CheckerStatus::id);
            CheckerStatus& status = out.emplace_back(known == checkers.end() ? CheckerStatus() : *known);
            for (std::uint64_t* count : {&status.evaluationCount, &status.exercisedCount, &status.violationCount})
                *count = m_in.integer<std::uint64_t>();
        });
        const bool hasFlags = !m_in.atEnd();
        for (CheckerStatus& status : out)
            status.isObservable = hasFlags ? m_in.boolean() : status.isObservable;
        std::erase_if(out, [](const CheckerStatus& status) { return status.id.empty(); });
        return out;
    }

    Decoder m_in;
    FieldLimits m_limits;
    Migration m_migration;
    Segment& m_out;
};

struct BlockPrefix {
    bool isContinuation = false;
    std::uint32_t summaryBytes = 0;
    std::uint32_t compressedBytes = 0;
    std::uint32_t payloadBytes = 0;
    std::uint32_t payloadChecksum = 0;

    std::size_t indexBytes() const { return BlockPrefixBytes + summaryBytes + sizeof(std::uint32_t); }
};

BlockPrefix decodePrefix(Decoder& in) {
    BlockPrefix out;
    const auto magic = in.integer<std::uint32_t>();
    out.isContinuation = magic == readLittleEndian(ContinuationMagic);
    if (!out.isContinuation && magic != readLittleEndian(BlockMagic)) in.fail("expected the start of a block");
    out.summaryBytes = in.integer<std::uint32_t>();
    if (out.summaryBytes > MaxSummaryBytes) in.fail("block summary is too long");
    out.compressedBytes = in.integer<std::uint32_t>();
    if (out.compressedBytes > MaxPayloadBytes) in.fail("block is too long");
    out.payloadBytes = in.integer<std::uint32_t>();
    if (out.payloadBytes > MaxPayloadBytes || out.payloadBytes / MaxDeflateRatio > out.compressedBytes)
        in.fail("block is too long");
    out.payloadChecksum = in.integer<std::uint32_t>();
    return out;
}

}  // namespace

std::string encodeRecordingHeader(const RecordingHeader& header) {
    std::string bytes(RecordingMagic);
    Encoder out(bytes);
    out.integer(RecordingVersion);
    out.integer(header.startUnixMs);
    out.field(header.tracesAllReads);
    out.field(!header.settings.coverage.isComplete());
    out.settings(header.settings);
    out.checksum(0);
    return bytes;
}

Result<RecordingHeader> decodeRecordingHeader(std::string_view bytes, std::size_t& size, Migration* migration) {
    if (!bytes.starts_with(RecordingMagic)) return errorAt(0, "not a recording: missing QSRECORD signature");
    Decoder in(bytes, RecordingMagic.size());
    const auto version = in.integer<std::uint32_t>();
    if (version == 0) in.fail("invalid format version");
    if (version > RecordingVersion)
        in.fail(
            fmt::format("the recording is from a newer release: it has format version {}, and Quorumscope {} reads "
                        "versions 1 to {}",
                        version, QS_VERSION, RecordingVersion));
    if (!in.ok()) return in.error();

    RecordingHeader out;
    out.startUnixMs = in.timestamp().us;
    out.tracesAllReads = in.boolean();
    const Migration needed(version, out.startUnixMs != 0);
    out.settings = needed.readSettings(in);
    in.verifyChecksum(0);
    if (!in.ok()) return in.error();

    size = in.at();
    if (migration) *migration = needed;
    return out;
}

std::string encodeVerdict(const Verdict& verdict) {
    constexpr std::size_t MaxMessageBytes = 8'192;
    constexpr std::size_t MaxFaults = 100;
    constexpr std::size_t MaxCommandBytes = 256;
    std::string bytes(VerdictMagic);
    Encoder out(bytes);
    out.field(verdict.time);
    out.bytes(verdict.message.substr(0, MaxMessageBytes));
    const auto faults = std::span(verdict.faults).last(std::min(verdict.faults.size(), MaxFaults));
    encodeList(out, faults, [&out](const Verdict::InjectedFault& fault) {
        out.field(fault.time);
        out.bytes(fault.command.substr(0, MaxCommandBytes));
    });
    out.checksum(0);
    return bytes;
}

Result<Verdict> decodeVerdict(std::string_view bytes, std::uint64_t offset, std::size_t& size) {
    if (!bytes.starts_with(VerdictMagic)) return errorAt(offset, "expected a verdict");
    Decoder in(bytes, VerdictMagic.size(), offset);
    Verdict out{in.timestamp(), std::string(in.bytes())};
    decodeList(in, [&] { out.faults.push_back({in.timestamp(), std::string(in.bytes())}); });
    in.verifyChecksum(0);
    if (!in.ok()) return in.error();
    size = in.at();
    return out;
}

Result<std::string> encodeBlock(const Segment& segment, const std::optional<SegmentPosition>& from,
                                Compression compression) {
    const std::string summary = encodeSummary(segment, from.value_or(SegmentPosition()));
    const std::string payload = encodePayload(segment, from);
    const std::size_t longestList = std::max({segment.records.size(), segment.checkpoint.retained.size(),
                                              segment.tables.texts().size(), segment.tables.txns().size()});
    if (summary.size() > MaxSummaryBytes || payload.size() > MaxPayloadBytes / 2 || longestList > MaxSegmentEntries)
        return Error{{}, makeText<Phrase::StateTooLargeToRecord>()};
    const std::string compressed = compressPayload(payload, compression);
    std::string bytes(from ? ContinuationMagic : BlockMagic);
    Encoder out(bytes);
    for (const std::size_t size : {summary.size(), compressed.size(), payload.size()})
        out.count(size);
    out.integer(sectionChecksum(compressed));
    bytes += summary;
    out.checksum(0);
    return bytes + compressed;
}

Result<BlockLayout> decodeBlockLayout(std::string_view bytes, std::uint64_t offset) {
    Decoder in(bytes, 0, offset);
    const BlockPrefix prefix = decodePrefix(in);
    if (!in.ok()) return in.error();
    return BlockLayout{prefix.isContinuation, prefix.indexBytes(), prefix.indexBytes() + prefix.compressedBytes};
}

Result<Segment> decodeBlockIndex(std::string_view bytes, std::uint64_t offset) {
    Decoder in(bytes, 0, offset);
    const BlockPrefix prefix = decodePrefix(in);
    Segment out;
    SegmentSummary& summary = out.summary;
    summary.firstSeq = in.integer<std::uint64_t>();
    if (summary.firstSeq == 0 || summary.firstSeq > MaxSeq) in.fail("invalid record number");
    summary.lastSeq = in.integer<std::uint64_t>();
    if (summary.lastSeq - (summary.firstSeq - 1) > MaxSegmentEntries) in.fail("invalid number of records");
    summary.startTime = in.timestamp();
    summary.endTime = in.timestamp();
    if (summary.endTime < summary.startTime) in.fail("the block ends before it starts");
    if (!in.ok()) return in.error();
    for (std::uint32_t* count : {&summary.commitCount, &summary.electionCount, &summary.faultCount})
        *count = in.integer<std::uint32_t>();
    decodeList(in, [&] {
        out.violations.push_back({std::string(in.bytes()), in.integer<std::uint64_t>(), decodeText(in)});
    });

    const auto hasMoreFields = [&] { return in.at() + sizeof(std::uint32_t) < prefix.indexBytes(); };
    if (hasMoreFields()) {
        for (auto* times : {&summary.electionTimes, &summary.faultTimes})
            decodeList(in, [&] { times->push_back(std::clamp(in.timestamp(), summary.startTime, summary.endTime)); });
    }
    if (hasMoreFields()) out.symptoms = in.bytes();
    in.verifyChecksum(0);
    if (in.at() != prefix.indexBytes()) in.fail("block summary has the wrong length", 0);
    if (!in.ok()) return in.error();
    return out;
}

Result<void> decodeBlock(std::string_view bytes, std::uint64_t offset, const EnsembleSettings& settings,
                         const std::vector<CheckerStatus>& checkers, Segment& segment, const Migration& migration) {
    const auto index = decodeBlockIndex(bytes, offset);
    QS_TRY(index);
    Decoder in(bytes, 0, offset);
    const BlockPrefix prefix = decodePrefix(in);
    const bool isEmpty = segment.servers.empty();
    if (prefix.isContinuation ? isEmpty || !index->summary.extends(segment.summary) : !isEmpty)
        return errorAt(offset, "the block does not continue the previous one");
    const std::string_view compressed = bytes.substr(prefix.indexBytes());
    const std::uint64_t payloadOffset = offset + prefix.indexBytes();
    if (compressed.size() != prefix.compressedBytes) return errorAt(offset + bytes.size(), "unexpected end of file");
    if (!hasChecksum(compressed, prefix.payloadChecksum)) return errorAt(payloadOffset, "checksum mismatch");
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)> decompressor(
        libdeflate_alloc_decompressor(), libdeflate_free_decompressor);
    QS_CHECK(decompressor);
    std::string payload(prefix.payloadBytes, '\0');
    if (libdeflate_deflate_decompress(decompressor.get(), compressed.data(), compressed.size(), payload.data(),
                                      payload.size(), nullptr) != LIBDEFLATE_SUCCESS)
        return errorAt(payloadOffset, "invalid compressed data");
    if (const auto error = PayloadDecoder(payload, settings, migration, segment)
                               .decode(index->summary, prefix.isContinuation, checkers)
                               .failure())
        return errorAt(payloadOffset, fmt::format("{} (at {} of the uncompressed block)", error->text.english,
                                                  error->location.english));
    segment.violations.append_range(index->violations);
    appendSymptoms(segment.symptoms, index->symptoms);
    return {};
}

}  // namespace qs::trace
