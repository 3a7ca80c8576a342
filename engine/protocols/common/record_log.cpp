#include "engine/protocols/common/record_log.h"

#include "engine/base/format.h"
#include "engine/base/little_endian.h"
#include "engine/trace/stream/encoding.h"

namespace qs::protocols {

namespace {

constexpr std::size_t LengthBytes = sizeof(std::uint32_t);

bool applyRecords(std::string_view records, const std::function<bool(std::string_view)>& apply) {
    while (records.size() >= LengthBytes) {
        const std::uint64_t length = readLittleEndian(records.substr(0, LengthBytes));
        records.remove_prefix(LengthBytes);
        if (length > records.size() || !apply(records.substr(0, length))) return false;
        records.remove_prefix(length);
    }
    return records.empty();
}

bool matchesChecksum(std::string_view content, std::string_view checksum) {
    return trace::sectionChecksum(content) == readLittleEndian(checksum.substr(0, LengthBytes));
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
    const bool isValid = matchesChecksum(bytes.substr(0, 2 * LengthBytes), bytes.substr(2 * LengthBytes));
    return isValid ? readLittleEndian(bytes.substr(0, LengthBytes)) : 0;
}

std::string_view decodeRecordBatch(std::string_view bytes) {
    const std::size_t length = decodeBatchHeader(bytes);
    if (length == 0 || length > bytes.size() - BatchHeaderBytes) return {};
    const std::string_view records = bytes.substr(BatchHeaderBytes, length);
    return matchesChecksum(records, bytes.substr(LengthBytes)) ? records : std::string_view();
}

Result<std::size_t> readRecordLog(std::string_view file, std::size_t offset, std::string_view fileName,
                                  const std::function<bool(std::string_view)>& apply) {
    const auto writeAt = [file](std::size_t at) { return decodeRecordBatch(file.substr(at)); };
    std::size_t end = offset;
    bool isCorrupt = false;
    for (std::string_view records = writeAt(end); !records.empty(); records = writeAt(end)) {
        isCorrupt = !applyRecords(records, apply);
        if (isCorrupt) break;
        end += BatchHeaderBytes + records.size();
    }
    isCorrupt = isCorrupt || end == offset;
    // A write starts only after the previous one is durable, so only padding can follow a torn write. If the header is
    // lost too, the end of that write is unknown, and a later write is the only evidence.
    if (const std::size_t length = decodeBatchHeader(file.substr(end)); length > 0) {
        isCorrupt =
            isCorrupt || file.find_first_not_of('\0', end + BatchHeaderBytes + length) != std::string_view::npos;
    } else {
        for (std::size_t at = end + 1; at < file.size() && !isCorrupt; ++at)
            isCorrupt = !writeAt(at).empty();
    }
    if (isCorrupt) return Error{fmt::format("{}, byte {}", fileName, end), "corrupt record (not a torn write)"};
    return end;
}

}  // namespace qs::protocols
