#include "engine/protocols/common/record_log.h"

#include <optional>

#include "engine/base/format.h"
#include "engine/base/little_endian.h"
#include "engine/trace/stream/encoding.h"

namespace qs::machine {

namespace {

constexpr std::size_t LengthBytes = sizeof(std::uint32_t);
constexpr std::size_t WriteHeaderBytes = 2 * LengthBytes;

/// Returns the bytes after a header that starts with their length, or nullopt if `bytes` is too short.
std::optional<std::string_view> contentOf(std::string_view bytes, std::size_t headerBytes) {
    if (bytes.size() < headerBytes) return std::nullopt;
    const std::uint64_t length = readLittleEndian(bytes.substr(0, LengthBytes));
    if (length > bytes.size() - headerBytes) return std::nullopt;
    return bytes.substr(headerBytes, length);
}

/// Returns the records of the write at offset `at`, or an empty view if the write is missing or corrupt.
std::string_view writeAt(std::string_view file, std::size_t at) {
    const auto records = contentOf(file.substr(at), WriteHeaderBytes);
    if (!records || records->empty()) return {};
    const bool isValid =
        trace::sectionChecksum(*records) == readLittleEndian(file.substr(at + LengthBytes, LengthBytes));
    return isValid ? *records : std::string_view();
}

bool applyRecords(std::string_view records, const std::function<bool(std::string_view)>& apply) {
    while (!records.empty()) {
        const auto content = contentOf(records, LengthBytes);
        if (!content || !apply(*content)) return false;
        records.remove_prefix(LengthBytes + content->size());
    }
    return true;
}

}  // namespace

std::string encodeRecord(std::string_view content) {
    std::string out;
    appendLittleEndian(out, static_cast<std::uint32_t>(content.size()));
    return out.append(content);
}

std::string encodeRecordBatch(std::string_view records) {
    std::string out;
    appendLittleEndian(out, static_cast<std::uint32_t>(records.size()));
    appendLittleEndian(out, trace::sectionChecksum(records));
    return out.append(records);
}

Result<std::size_t> readRecordLog(std::string_view file, std::size_t offset, std::string_view fileName,
                                  const std::function<bool(std::string_view)>& apply) {
    std::size_t end = offset;
    bool isCorrupt = false;
    for (std::string_view records = writeAt(file, end); !records.empty(); records = writeAt(file, end)) {
        isCorrupt = !applyRecords(records, apply);
        if (isCorrupt) break;
        end += WriteHeaderBytes + records.size();
    }
    isCorrupt = isCorrupt || end == offset;
    for (std::size_t at = end + 1; at < file.size() && !isCorrupt; ++at)
        isCorrupt = !writeAt(file, at).empty();
    if (isCorrupt) return Error{fmt::format("{}, byte {}", fileName, end), "corrupt record (not a torn write)"};
    return end;
}

}  // namespace qs::machine
