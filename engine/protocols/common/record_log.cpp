#include "engine/protocols/common/record_log.h"

#include "engine/base/format.h"
#include "engine/base/little_endian.h"
#include "engine/trace/stream/encoding.h"

namespace qs::protocols {

namespace {

constexpr std::size_t LengthBytes = sizeof(std::uint32_t);
/// The positions of the two checksums in the header of a write.
constexpr std::size_t RecordsChecksumOffset = LengthBytes;
constexpr std::size_t HeaderChecksumOffset = 2 * LengthBytes;

std::uint64_t readUint32At(std::string_view bytes, std::size_t offset) {
    return readLittleEndian(bytes.substr(offset, sizeof(std::uint32_t)));
}

/// Calls `apply` with the content of each record. Returns false if a record is incomplete or `apply` returns false.
bool applyRecords(std::string_view records, const std::function<bool(std::string_view)>& apply) {
    while (records.size() >= LengthBytes) {
        const std::uint64_t length = readUint32At(records, 0);
        records.remove_prefix(LengthBytes);
        if (length > records.size()) return false;

        if (!apply(records.substr(0, length))) return false;
        records.remove_prefix(length);
    }
    return records.empty();
}

/// Returns true if a crash can explain `tail`, the bytes after the last valid write. A write starts only after the
/// previous one is durable, so only padding can follow a torn write. The result is also true if `tail` is empty or all
/// padding.
bool isTornWrite(std::string_view tail) {
    const std::size_t length = decodeBatchHeader(tail);
    if (length > 0) return tail.find_first_not_of('\0', BatchHeaderBytes + length) == std::string_view::npos;

    // The header is lost too, so the end of the write is unknown. A later valid write is the only sign of corruption.
    for (std::size_t at = 1; at < tail.size(); ++at) {
        if (!decodeRecordBatch(tail.substr(at)).empty()) return false;
    }
    return true;
}

}  // namespace

void appendRecord(std::string& records, std::string_view content) {
    appendLittleEndian(records, static_cast<std::uint32_t>(content.size()));
    records.append(content);
}

std::string encodeRecord(std::string_view content) {
    std::string out;
    appendRecord(out, content);
    return out;
}

std::string encodeRecordBatch(std::string_view records) {
    std::string out;
    appendLittleEndian(out, static_cast<std::uint32_t>(records.size()));
    appendLittleEndian(out, trace::sectionChecksum(records));
    appendLittleEndian(out, trace::sectionChecksum(out));
    out.append(records);  // Returning the result of append() would copy it.
    return out;
}

std::size_t decodeBatchHeader(std::string_view bytes) {
    if (bytes.size() < BatchHeaderBytes) return 0;

    const std::uint64_t checksum = trace::sectionChecksum(bytes.substr(0, HeaderChecksumOffset));
    if (checksum != readUint32At(bytes, HeaderChecksumOffset)) return 0;
    return readUint32At(bytes, 0);
}

std::string_view decodeRecordBatch(std::string_view bytes) {
    const std::size_t length = decodeBatchHeader(bytes);
    const bool isComplete = length > 0 && length <= bytes.size() - BatchHeaderBytes;
    if (!isComplete) return {};

    const std::string_view records = bytes.substr(BatchHeaderBytes, length);
    if (trace::sectionChecksum(records) != readUint32At(bytes, RecordsChecksumOffset)) return {};
    return records;
}

Result<std::size_t> readRecordLog(std::string_view file, std::size_t offset, std::string_view fileName,
                                  const std::function<bool(std::string_view)>& apply) {
    const auto corruptAt = [fileName](std::size_t at) {
        return Error{fmt::format("{}, byte {}", fileName, at), "corrupt record (not a torn write)"};
    };

    std::size_t end = offset;
    while (true) {
        const std::string_view records = decodeRecordBatch(file.substr(end));
        if (records.empty()) break;
        if (!applyRecords(records, apply)) return corruptAt(end);
        end += BatchHeaderBytes + records.size();
    }

    // The first write replaces the file atomically, so it cannot be torn.
    const bool hasFirstWrite = end > offset;
    if (!hasFirstWrite || !isTornWrite(file.substr(end))) return corruptAt(end);
    return end;
}

}  // namespace qs::protocols
