#include "engine/trace/recording/recording.h"

#include <algorithm>

#include "engine/base/format.h"

namespace qs::trace {

namespace {

constexpr std::size_t RecentSegments = 3;
/// The disk quota is split into this many files, so that the oldest part can be deleted.
constexpr std::uint64_t FilesPerQuota = 16;

class MemoryFile final : public RecordingFile {
public:
    explicit MemoryFile(std::string bytes) : m_bytes(std::move(bytes)) {}

    std::uint64_t size() const override { return m_bytes.size(); }
    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        return m_bytes.substr(std::min<std::uint64_t>(offset, m_bytes.size()), count);
    }
    std::optional<Error> append(std::string_view bytes) override {
        m_bytes += bytes;
        return std::nullopt;
    }

private:
    std::string m_bytes;
};

FileRange rangeInMemory(std::string bytes) {
    const std::uint64_t size = bytes.size();
    return {makeMemoryFile(std::move(bytes)), 0, size};
}

}  // namespace

RecordingFilePtr makeMemoryFile(std::string bytes) {
    return std::make_shared<MemoryFile>(std::move(bytes));
}

Recording::Recording(RecordingHeader header, FileFactory createFile, std::uint64_t maxDiskBytes)
    : m_header(std::move(header)),
      m_createFile(std::move(createFile)),
      m_maxDiskBytes(maxDiskBytes),
      m_entries(1),
      m_recent{std::make_shared<Segment>()} {}

// --- Reading ---------------------------------------------------------------------------------------------------------

Result<Recording> Recording::open(const RecordingFilePtr& file, std::vector<CheckerStatus> checkers) {
    const auto start = file->read(0, MaxRecordingHeaderBytes);
    if (!start) return start.error();
    std::size_t headerBytes = 0;
    const auto header = decodeRecordingHeader(*start, headerBytes);
    if (!header) return header.error();
    Recording out(*header, {}, 0);
    out.m_checkers = std::move(checkers);
    out.m_entries.clear();
    out.m_recent.clear();
    for (std::uint64_t offset = headerBytes;;) {
        const auto size = out.indexBlock(file, offset);
        if (!size) out.m_problem = size.error();
        if (!size || *size == 0) break;
        offset += *size;
    }
    // A crash can leave a block whose index reached the disk but whose payload did not.
    for (; !out.m_entries.empty(); out.m_entries.pop_back()) {
        const auto last = out.segment(out.lastSegment());
        if (last) return out;
        out.m_problem = last.error();
    }
    return out.m_problem.value_or(Error{fmt::format("byte {}", headerBytes), "the recording is empty"});
}

/// Returns 0 at the end marker.
Result<std::uint64_t> Recording::indexBlock(const RecordingFilePtr& file, std::uint64_t offset) {
    const auto errorHere = [offset](const char* problem) { return Error{fmt::format("byte {}", offset), problem}; };
    const auto prefix = file->read(offset, BlockPrefixBytes);
    if (!prefix) return prefix.error();
    if (*prefix == RecordingEndMarker) return std::uint64_t{0};
    if (prefix->size() < BlockPrefixBytes) return errorHere("the file is truncated");
    const auto lengths = decodeBlockLengths(*prefix, offset);
    if (!lengths) return lengths.error();
    if (offset + lengths->totalBytes > file->size()) return errorHere("the file ends inside this block");
    const auto bytes = file->read(offset, lengths->indexBytes);
    if (!bytes) return bytes.error();
    const auto index = decodeBlockIndex(*bytes, offset);
    if (!index) return index.error();
    if (!m_entries.empty()) {
        const SegmentSummary& before = m_entries.back().summary;
        if (index->summary.firstSeq != before.lastSeq + 1 || index->summary.startTime != before.endTime)
            return errorHere("the block does not continue the previous one");
    }
    m_entries.push_back({index->summary, {file, offset, lengths->totalBytes}});
    for (const Violation& violation : index->violations)
        if (m_violations.size() < MaxViolations) m_violations.push_back(violation);
    return lengths->totalBytes;
}

std::shared_ptr<Segment> Recording::recentSegment(std::size_t number) const {
    const std::size_t age = lastSegment() - number;
    return age < m_recent.size() ? m_recent[m_recent.size() - 1 - age] : nullptr;
}

const SegmentSummary& Recording::summary(std::size_t number) const {
    const bool isCurrent = number == lastSegment() && !m_recent.empty();
    return isCurrent ? m_recent.back()->summary : m_entries.at(number - m_firstSegment).summary;
}

std::size_t Recording::segmentOf(std::uint64_t seq) const {
    const auto isStarted = [seq](const Entry& each) { return each.summary.firstSeq <= seq; };
    const auto later = std::partition_point(m_entries.begin() + 1, m_entries.end(), isStarted);
    return m_firstSegment + static_cast<std::size_t>(later - m_entries.begin()) - 1;
}

std::size_t Recording::segmentAt(VirtualTime time) const {
    const auto isStarted = [time](const Entry& each) { return each.summary.startTime <= time; };
    const auto later = std::partition_point(m_entries.begin() + 1, m_entries.end(), isStarted);
    return m_firstSegment + static_cast<std::size_t>(later - m_entries.begin()) - 1;
}

Result<SegmentPtr> Recording::segment(std::size_t number) {
    if (SegmentPtr recent = recentSegment(number)) return recent;
    const Entry& entry = m_entries.at(number - m_firstSegment);
    const SegmentSummary& wanted = entry.summary;
    const auto isWanted = [&wanted](const SegmentSummary& other) {
        return other.firstSeq == wanted.firstSeq && other.lastSeq == wanted.lastSeq &&
               other.startTime == wanted.startTime && other.endTime == wanted.endTime;
    };
    if (m_lastRead && isWanted(m_lastRead->summary)) return m_lastRead;
    const auto bytes = entry.block.file->read(entry.block.offset, entry.block.size);
    if (!bytes) return bytes.error();
    auto decoded = decodeBlock(*bytes, entry.block.offset, m_header.settings, m_checkers);
    if (!decoded) return decoded.error();
    if (!isWanted(decoded->summary))
        return Error{fmt::format("byte {}", entry.block.offset), "the file has changed since it was opened"};
    return m_lastRead = std::make_shared<const Segment>(std::move(decoded).value());
}

// --- Writing ---------------------------------------------------------------------------------------------------------

void Recording::startSegment(std::shared_ptr<Segment> next) {
    m_entries.back().summary = currentSegment().summary;
    if (!m_problem) m_problem = store(currentSegment(), m_entries.back().block);
    m_entries.push_back({next->summary, {}});
    m_recent.push_back(std::move(next));
    if (m_recent.size() > RecentSegments) m_recent.pop_front();
    dropOldSegments();
}

void Recording::replaceFrom(std::size_t number, std::shared_ptr<Segment> current) {
    m_recent.resize(m_recent.size() - std::min(m_recent.size(), lastSegment() + 1 - number));
    m_entries.resize(number - m_firstSegment);
    m_entries.push_back({current->summary, {}});
    m_recent.push_back(std::move(current));
    m_lastRead.reset();
}

std::optional<Error> Recording::store(const Segment& segment, FileRange& block) {
    const auto bytes = encodeBlock(segment);
    if (!bytes) return bytes.error();
    if (m_files.empty() || m_files.back()->size() >= m_maxDiskBytes / FilesPerQuota) {
        const auto created = m_createFile();
        if (!created) return created.error();
        m_files.push_back(*created);
    }
    const std::uint64_t offset = m_files.back()->size();
    if (auto error = m_files.back()->append(*bytes)) return error;
    block = {m_files.back(), offset, bytes->size()};
    return std::nullopt;
}

void Recording::setMaxDiskBytes(std::uint64_t bytes) {
    m_maxDiskBytes = bytes;
    dropOldSegments();
}

void Recording::dropOldSegments() {
    std::uint64_t used = 0;
    for (const RecordingFilePtr& file : m_files)
        used += file->size();
    for (; !m_files.empty() && (m_problem || used > m_maxDiskBytes); m_files.pop_front()) {
        used -= m_files.front()->size();
        for (Entry& entry : m_entries)
            if (entry.block.file == m_files.front()) entry.block = {};
    }
    for (; !m_entries.front().block.file && m_entries.size() > m_recent.size(); ++m_firstSegment)
        m_entries.pop_front();
}

Result<std::vector<FileRange>> Recording::contents() const {
    std::vector<FileRange> out{rangeInMemory(encodeRecordingHeader(m_header))};
    for (std::size_t number = firstSegment(); number <= lastSegment(); ++number) {
        if (const FileRange& block = m_entries[number - m_firstSegment].block; block.file) {
            out.push_back(block);
            continue;
        }
        auto bytes = encodeBlock(*recentSegment(number));
        if (!bytes) return bytes.error();
        out.push_back(rangeInMemory(std::move(bytes).value()));
    }
    out.push_back(rangeInMemory(std::string(RecordingEndMarker)));
    return out;
}

}  // namespace qs::trace
