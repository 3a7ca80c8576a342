#include "engine/trace/recording/recording_format.h"

#include <libdeflate.h>

#include <algorithm>
#include <memory>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/trace/record/fields.h"
#include "engine/trace/stream/encoding.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::trace {

namespace {

constexpr std::string_view BlockMagic = "QSEG";
constexpr std::size_t MaxSummaryBytes = std::size_t{16} << 20U;
constexpr std::size_t MaxPayloadBytes = std::size_t{1} << 30U;
constexpr std::size_t MaxDeflateRatio = 1032;  ///< DEFLATE cannot expand data by a larger factor.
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

void encodeText(Encoder& out, const Text& text) {
    out.bytes(text.english);
    out.bytes(text.phrase == Phrase::None ? std::string_view() : nameOf(text.phrase));
    encodeList(out, text.parts, [&out](const Text& part) { encodeText(out, part); });
}

/// Sequence numbers, times and causes are stored as differences, which compress much better.
void encodeRecords(Encoder& out, const std::vector<Record>& records) {
    const Record none;
    const Record* before = &none;
    encodeList(out, records, [&](const Record& record) {
        out.integer(record.seq - before->seq);
        out.integer(record.at.us - before->at.us);
        out.integer(record.cause == 0 ? 0 : record.seq - record.cause);
        out.event(record);
        before = &record;
    });
}

std::string encodeSummary(const Segment& segment) {
    std::string bytes;
    Encoder out(bytes);
    const SegmentSummary& summary = segment.summary;
    out.integer(summary.firstSeq);
    out.integer(summary.lastSeq);
    out.field(summary.startTime);
    out.field(summary.endTime);
    for (const std::uint32_t count : {summary.commitCount, summary.electionCount, summary.faultCount})
        out.integer(count);
    encodeList(out, segment.violations, [&out](const Violation& violation) {
        out.bytes(violation.checkerId);
        out.integer(violation.recordSeq);
        encodeText(out, violation.text);
    });
    return bytes;
}

std::string encodePayload(const Segment& segment) {
    std::string bytes;
    Encoder out(bytes);
    encodeList(out, segment.tables.texts(), [&out](const TextDefinition& text) {
        out.field(text.ref);
        encodeText(out, text.text);
    });
    encodeList(out, segment.tables.txns(), [&out](const TxnDefinition& txn) {
        out.field(txn.ref);
        out.field(txn.entry.previous);
        out.integer(txn.position);
        out.txn(*txn.entry.txn);
        out.field(txn.entry.treeAfterTxn != nullptr);
        if (txn.entry.treeAfterTxn) out.bytes(codec::encodeSnapshot(*txn.entry.treeAfterTxn));
    });
    encodeRecords(out, segment.checkpoint.retained);
    encodeList(out, segment.checkpoint.logs, [&out](const auto& log) {
        out.field(log.first);
        LogPosition position = log.second;
        const auto write = [&out](const char*, const auto& field) { out.field(field); };
        fields(write, position);
    });
    encodeList(out, segment.checkpoint.clients, [&out](const auto& client) {
        out.bytes(client.first);
        out.integer(client.second.requestCount);
        out.field(client.second.session);
    });
    encodeRecords(out, segment.records);
    encodeList(out, segment.narrations, [&out](const Narration& narration) {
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
    return bytes;
}

std::string compressPayload(std::string_view bytes) {
#ifdef FUZZING_BUILD_MODE_UNSAFE_FOR_PRODUCTION
    constexpr int Level = 0;  // A fuzzer can only mutate uncompressed data usefully.
#else
    constexpr int Level = 1;  // the fastest
#endif
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(Level), libdeflate_free_compressor);
    QS_CHECK(compressor);
    std::string out(libdeflate_deflate_compress_bound(compressor.get(), bytes.size()), '\0');
    out.resize(libdeflate_deflate_compress(compressor.get(), bytes.data(), bytes.size(), out.data(), out.size()));
    return out;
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
    PayloadDecoder(std::string_view payload, const EnsembleSettings& settings, Segment& out)
        : m_in(payload, 0), m_limits{settings.membership.allMembers(), settings.protocol}, m_out(out) {}

    /// Returns the first error. Its location is an offset in the payload.
    std::optional<Error> decode(const std::vector<CheckerStatus>& checkers) {
        const SegmentSummary& summary = m_out.summary;
        Checkpoint& checkpoint = m_out.checkpoint;
        checkpoint.lastSeq = summary.firstSeq - 1;
        checkpoint.time = summary.startTime;
        decodeList(m_in, [this] { readText(); });
        decodeList(m_in, [this] { readTxn(); });
        checkpoint.retained = readRecords(1, checkpoint.lastSeq, {}, summary.startTime);
        decodeList(m_in, [this] { readLogPosition(); });
        decodeList(m_in, [&] {
            ClientProgress& client = checkpoint.clients[std::string(m_in.bytes())];
            client.requestCount = m_in.integer<std::uint64_t>();
            client.session.value = m_in.integer<std::int64_t>();
        });
        m_out.records = readRecords(summary.firstSeq, summary.lastSeq, summary.startTime, summary.endTime);
        if (m_out.records.size() != summary.lastSeq - checkpoint.lastSeq) m_in.fail("records are missing");
        decodeList(m_in, [this] { readNarration(); });
        decodeList(m_in, [&] { readStatus(checkers); });
        if (!m_in.atEnd()) m_in.fail("unexpected data after the last list", m_in.at());
        return m_in.ok() ? std::nullopt : std::optional(m_in.error());
    }

private:
    template <class Field>
    void checkDefined(const Field& field) {
        if constexpr (std::is_same_v<Field, TextRef> || std::is_same_v<Field, TxnRef>)
            if (field.index != 0 && !m_out.tables.find(field)) m_in.fail("reference to an undefined table entry");
    }

    void readText() {
        const TextRef ref{m_in.integer<std::uint32_t>()};
        if (ref.index == 0 || m_out.tables.find(ref)) m_in.fail("invalid text number");
        m_out.tables.add(TextDefinition{ref, decodeText(m_in)});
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
        std::vector<Record> out;
        Record record;
        decodeList(m_in, [&] {
            const auto distance = m_in.integer<std::uint64_t>();
            if (distance == 0 || distance > lastSeq - record.seq || record.seq + distance < firstSeq)
                return m_in.fail("invalid record number");
            record.seq += distance;
            const VirtualTime elapsed = m_in.timestamp();
            if (elapsed > to - record.at || record.at + elapsed < from) return m_in.fail("invalid timestamp");
            record.at = record.at + elapsed;
            const auto causeDistance = m_in.integer<std::uint64_t>();
            if (causeDistance >= record.seq) return m_in.fail("invalid cause");
            record.cause = causeDistance == 0 ? 0 : record.seq - causeDistance;
            m_in.event(record, m_limits);
            visitFields(record.event, [this](const char*, const auto& field) { checkDefined(field); });
            out.push_back(record);
        });
        return out;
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

    void readNarration() {
        Narration narration;
        narration.at = m_in.timestamp();
        narration.precedingSeq = m_in.integer<std::uint64_t>();
        if (narration.precedingSeq > m_out.summary.lastSeq) m_in.fail("narration follows a later record");
        narration.message.text = m_in.bytes();
        narration.message.chinese = m_in.bytes();
        m_out.narrations.push_back(std::move(narration));
    }

    void readStatus(const std::vector<CheckerStatus>& checkers) {
        const auto known = std::ranges::find(checkers, m_in.bytes(), &CheckerStatus::id);
        CheckerStatus status = known == checkers.end() ? CheckerStatus() : *known;
        for (std::uint64_t* count : {&status.evaluationCount, &status.exercisedCount, &status.violationCount})
            *count = m_in.integer<std::uint64_t>();
        if (known != checkers.end()) m_out.checkerStatuses.push_back(status);
    }

    Decoder m_in;
    FieldLimits m_limits;
    Segment& m_out;
};

struct BlockPrefix {
    std::uint32_t summaryBytes = 0;
    std::uint32_t compressedBytes = 0;
    std::uint32_t payloadBytes = 0;
    std::uint32_t payloadChecksum = 0;

    std::size_t indexBytes() const { return BlockPrefixBytes + summaryBytes + sizeof(std::uint32_t); }
};

BlockPrefix decodePrefix(Decoder& in) {
    if (in.integer<std::uint32_t>() != readLittleEndian(BlockMagic)) in.fail("expected the start of a block");
    BlockPrefix out;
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
    out.integer(std::uint32_t{header.settings.coverage.isComplete() ? 1U : 2U});
    out.integer(header.startUnixMs);
    out.field(header.tracesAllReads);
    out.settings(header.settings);
    out.checksum(0);
    return bytes;
}

Result<RecordingHeader> decodeRecordingHeader(std::string_view bytes, std::size_t& size) {
    if (!bytes.starts_with(RecordingMagic)) return errorAt(0, "not a recording: missing QSRECORD signature");
    Decoder in(bytes, RecordingMagic.size());
    const auto version = in.integer<std::uint32_t>();
    if (version != 1 && version != 2)
        in.fail(fmt::format("the recording has format version {}, and this build reads versions 1 and 2", version));
    RecordingHeader out;
    out.startUnixMs = in.timestamp().us;
    out.tracesAllReads = in.boolean();
    out.settings = in.settings(version == 2);
    in.verifyChecksum(0);
    if (!in.ok()) return in.error();
    size = in.at();
    return out;
}

Result<std::string> encodeBlock(const Segment& segment) {
    const std::string summary = encodeSummary(segment);
    const std::string payload = encodePayload(segment);
    const std::size_t longestList = std::max({segment.records.size(), segment.checkpoint.retained.size(),
                                              segment.tables.texts().size(), segment.tables.txns().size()});
    if (summary.size() > MaxSummaryBytes || payload.size() > MaxPayloadBytes / 2 || longestList > MaxSegmentEntries)
        return Error{{}, makeText<Phrase::StateTooLargeToRecord>()};
    const std::string compressed = compressPayload(payload);
    std::string bytes(BlockMagic);
    Encoder out(bytes);
    for (const std::size_t size : {summary.size(), compressed.size(), payload.size()})
        out.count(size);
    out.integer(sectionChecksum(compressed));
    bytes += summary;
    out.checksum(0);
    return bytes + compressed;
}

Result<BlockLengths> decodeBlockLengths(std::string_view bytes, std::uint64_t offset) {
    Decoder in(bytes, 0, offset);
    const BlockPrefix prefix = decodePrefix(in);
    if (!in.ok()) return in.error();
    return BlockLengths{prefix.indexBytes(), prefix.indexBytes() + prefix.compressedBytes};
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
    for (std::uint32_t* count : {&summary.commitCount, &summary.electionCount, &summary.faultCount})
        *count = in.integer<std::uint32_t>();
    decodeList(in, [&] {
        out.violations.push_back({std::string(in.bytes()), in.integer<std::uint64_t>(), decodeText(in)});
    });
    in.verifyChecksum(0);
    if (in.at() != prefix.indexBytes()) in.fail("block summary has the wrong length", 0);
    if (!in.ok()) return in.error();
    return out;
}

Result<Segment> decodeBlock(std::string_view bytes, std::uint64_t offset, const EnsembleSettings& settings,
                            const std::vector<CheckerStatus>& checkers) {
    auto index = decodeBlockIndex(bytes, offset);
    if (!index) return index;
    Segment out = std::move(index).value();
    Decoder in(bytes, 0, offset);
    const BlockPrefix prefix = decodePrefix(in);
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
    if (const auto error = PayloadDecoder(payload, settings, out).decode(checkers))
        return errorAt(payloadOffset, fmt::format("{} (at {} of the uncompressed block)", error->text.english,
                                                  error->location.english));
    return out;
}

}  // namespace qs::trace
