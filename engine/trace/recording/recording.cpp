#include "engine/trace/recording/recording.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/base/phrases.h"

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
    Result<void> append(std::string_view bytes) override {
        m_bytes += bytes;
        return {};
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

Result<RecordingHeader> readRecordingHeader(const RecordingFile& file) {
    const auto start = file.read(0, MaxRecordingHeaderBytes);
    QS_TRY(start);

    std::size_t headerBytes = 0;
    return decodeRecordingHeader(*start, headerBytes);
}

Recording::Recording(RecordingHeader header, FileFactory createFile, std::uint64_t maxDiskBytes,
                     std::vector<CheckerStatus> checkers)
    : m_header(std::move(header)),
      m_createFile(std::move(createFile)),
      m_maxDiskBytes(maxDiskBytes),
      m_checkers(std::move(checkers)),
      m_entries(1),
      m_recent{std::make_shared<Segment>()} {}

// --- Reading ---------------------------------------------------------------------------------------------------------

Result<Recording> Recording::open(const std::vector<RecordingFilePtr>& files, std::vector<CheckerStatus> checkers) {
    Recording out({}, {}, UINT64_MAX, std::move(checkers));
    out.m_entries.clear();
    out.m_recent.clear();
    out.m_files.assign(files.begin(), files.end());
    for (const RecordingFilePtr& file : files)
        out.m_problem = out.indexFile(file).failure();
    // A crash can leave a block whose index reached the disk but whose payload did not.
    for (; !out.m_entries.empty(); out.m_entries.pop_back()) {
        const auto last = out.segment(out.lastSegment());
        if (last) return out;
        out.m_problem = last.error();
    }
    return out.m_problem.value_or(Error{"byte 0", "the recording is empty"});
}

Result<void> Recording::indexFile(const RecordingFilePtr& file) {
    const auto start = file->read(0, MaxRecordingHeaderBytes);
    QS_TRY(start);
    std::size_t headerBytes = 0;
    const auto header = decodeRecordingHeader(*start, headerBytes, &m_migration);
    QS_TRY(header);
    m_header = *header;
    m_savedHeader = {file, 0, headerBytes};
    for (std::uint64_t offset = headerBytes;;) {
        const auto size = indexBlock(file, offset);
        QS_TRY(size);
        if (*size == 0) return {};
        offset += *size;
    }
}

/// Returns 0 at the end marker.
Result<std::uint64_t> Recording::indexBlock(const RecordingFilePtr& file, std::uint64_t offset) {
    const auto errorHere = [offset](const Text& problem) { return Error{fmt::format("byte {}", offset), problem}; };
    const auto prefix = file->read(offset, BlockPrefixBytes);
    QS_TRY(prefix);
    if (*prefix == RecordingEndMarker) return std::uint64_t{0};
    if (prefix->empty()) return errorHere(makeText<Phrase::RecordingIsUnfinished>());
    if (prefix->size() < BlockPrefixBytes) return errorHere("the file is truncated");
    if (prefix->starts_with(VerdictMagic)) {
        std::size_t size = 0;
        const auto rest = file->read(offset, MaxVerdictBytes);
        const auto verdict = rest ? decodeVerdict(*rest, offset, size) : rest.error();
        QS_TRY(verdict);
        m_verdict = *verdict;
        for (Verdict::InjectedFault& fault : m_verdict->faults)
            fault.command = m_migration.convertCommand(fault.command);
        return std::uint64_t{size};
    }
    const auto layout = decodeBlockLayout(*prefix, offset);
    QS_TRY(layout);
    if (offset + layout->totalBytes > file->size()) return errorHere("the file ends inside this block");
    const auto bytes = file->read(offset, layout->indexBytes);
    QS_TRY(bytes);
    const auto index = decodeBlockIndex(*bytes, offset);
    QS_TRY(index);
    const SegmentSummary& summary = index->summary;
    const bool isFirstInFile = m_entries.empty() || m_entries.back().blocks.file != file;
    // A writer that has had to give up a file stores the segments that it has in memory again, and then whole.
    const bool mayRepeat = isFirstInFile && !layout->isContinuation;
    for (; mayRepeat && !m_entries.empty() && m_entries.back().summary.firstSeq >= summary.firstSeq;
         m_entries.pop_back())
        m_violations.resize(m_entries.back().earlierViolations);
    const bool follows = !m_entries.empty() && summary.follows(m_entries.back().summary);
    if (layout->isContinuation ? isFirstInFile || !summary.extends(m_entries.back().summary)
                               : !isFirstInFile && !follows)
        return errorHere("the block does not continue the previous one");
    if (!layout->isContinuation) {
        if (!follows) m_entries.clear();
        m_entries.push_back({{}, {file, offset, 0}, m_violations.size()});
    }
    m_entries.back().summary = summary;
    m_entries.back().blocks.size += layout->totalBytes;
    appendSymptoms(m_entries.back().symptoms, index->symptoms);
    addViolations(index->violations);
    return layout->totalBytes;
}

bool Recording::isUnfinished() const {
    return m_problem && m_problem->text.phrase == Phrase::RecordingIsUnfinished;
}

void Recording::addViolations(std::span<const Violation> violations) {
    for (const Violation& violation : violations)
        if (m_violations.size() < MaxViolations) m_violations.push_back(violation);
}

std::shared_ptr<Segment> Recording::recentSegment(std::size_t number) const {
    const std::size_t age = lastSegment() - number;
    return age < m_recent.size() ? m_recent[m_recent.size() - 1 - age] : nullptr;
}

const SegmentSummary& Recording::summary(std::size_t number) const {
    const bool isCurrent = number == lastSegment() && !m_recent.empty();
    return isCurrent ? m_recent.back()->summary : m_entries.at(number - m_firstSegment).summary;
}

const std::optional<std::string>& Recording::symptoms(std::size_t number) const {
    const bool isCurrent = number == lastSegment() && !m_recent.empty();
    return isCurrent ? m_recent.back()->symptoms : m_entries.at(number - m_firstSegment).symptoms;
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
    const FileRange& blocks = entry.blocks;
    const auto bytes = blocks.file->read(blocks.offset, blocks.size);
    QS_TRY(bytes);
    auto out = std::make_shared<Segment>();
    for (std::size_t at = 0; at < bytes->size();) {
        const std::string_view rest = std::string_view(*bytes).substr(at);
        const auto layout = decodeBlockLayout(rest, blocks.offset + at);
        QS_TRY(layout);
        const std::string_view block = rest.substr(0, layout->totalBytes);
        QS_TRY(decodeBlock(block, blocks.offset + at, m_header.settings, m_checkers, *out, m_migration));
        at += block.size();
    }
    if (bytes->empty() || !isWanted(out->summary))
        return Error{fmt::format("byte {}", blocks.offset), "the file has changed since it was opened"};
    m_migration.convertSegment(*out);
    return m_lastRead = std::move(out);
}

Batch Recording::progress(std::size_t firstViolation) {
    Batch out;
    out.endTime = summary(lastSegment()).endTime;
    out.violations.assign(m_violations.begin() + static_cast<std::ptrdiff_t>(firstViolation), m_violations.end());
    if (const auto last = segment(lastSegment())) out.checkerStatuses = (*last)->checkerStatuses;
    return out;
}

// --- Adding segments -------------------------------------------------------------------------------------------------

void Recording::startSegment(std::shared_ptr<Segment> next) {
    if (!m_recent.empty()) {
        flush();
        m_entries.back().summary = currentSegment().summary;
        m_entries.back().symptoms = currentSegment().symptoms;
    }
    m_entries.push_back({next->summary, {}, m_violations.size()});
    m_recent.push_back(std::move(next));
    if (m_recent.size() > RecentSegments) m_recent.pop_front();
    m_rejectedBytes = 0;
    makeRoom();
}

Result<Batch> Recording::appendBlock(std::string_view block) {
    const auto layout = decodeBlockLayout(block, 0);
    QS_TRY(layout);
    const auto segment = layout->isContinuation && !m_recent.empty() ? m_recent.back() : std::make_shared<Segment>();
    const std::size_t knownViolations = segment->violations.size();
    QS_TRY(decodeBlock(block, 0, m_header.settings, m_checkers, *segment));
    if (!layout->isContinuation) {
        const SegmentSummary& added = segment->summary;
        if (m_recent.empty()) m_problem.reset();  // The last file of a running ensemble is always incomplete.
        for (; m_recent.empty() && !m_entries.empty() && m_entries.back().summary.firstSeq >= added.firstSeq;
             m_entries.pop_back())
            m_violations.resize(m_entries.back().earlierViolations);
        if (m_entries.empty() || added.firstSeq == 1 || !added.follows(summary(lastSegment()))) {
            m_firstSegment += m_entries.size() + 1;  // The unused number makes every TraceWindow overtaken.
            m_entries.clear();
            m_recent.clear();
        }
        startSegment(segment);
    }
    const std::size_t firstNew = m_violations.size();
    addViolations(std::span(segment->violations).subspan(knownViolations));
    return progress(firstNew);
}

void Recording::replaceFrom(std::size_t number, std::shared_ptr<Segment> current) {
    m_recent.resize(m_recent.size() - std::min(m_recent.size(), lastSegment() + 1 - number));
    m_entries.resize(number - m_firstSegment);
    m_entries.push_back({current->summary, {}});
    m_recent.push_back(std::move(current));
    m_lastRead.reset();
}

// --- Writing files ---------------------------------------------------------------------------------------------------

void Recording::flush() {
    const bool isUpToDate = isStored() && m_stored == currentSegment().end();
    if (m_problem || isUpToDate || m_maxDiskBytes <= m_rejectedBytes) return;
    m_problem = store().failure();
    if (m_problem) makeRoom();
}

Result<void> Recording::store() {
    FileRange& blocks = m_entries.back().blocks;
    const bool continues = blocks.file != nullptr;
    const auto bytes = encodeBlock(currentSegment(), continues ? std::optional(m_stored) : std::nullopt);
    QS_TRY(bytes);
    if (!continues && m_openFile && m_openFile->size() >= m_maxDiskBytes / FilesPerQuota) QS_TRY(closeFile());
    const std::string header = encodeRecordingHeader(m_header);
    const std::uint64_t neededBytes = header.size() + bytes->size() + RecordingEndMarker.size();
    if (neededBytes > m_maxDiskBytes) {
        // The files stay, but the segments in them no longer precede those in memory.
        m_rejectedBytes = neededBytes;
        for (Entry& entry : m_entries)
            entry.blocks = {};
        makeRoom();
        return closeFile();
    }
    makeRoom(neededBytes);
    if (continues && !blocks.file) return store();  // The beginning of the segment has been dropped with its file.
    if (!m_openFile) {
        const auto created = m_createFile();
        QS_TRY(created);
        m_files.push_back(m_openFile = *created);
        QS_TRY(m_openFile->append(header));
    }
    const std::uint64_t offset = continues ? blocks.offset : m_openFile->size();
    QS_TRY(m_openFile->append(*bytes));
    blocks = {m_openFile, offset, m_openFile->size() - offset};
    m_stored = currentSegment().end();
    return {};
}

Result<void> Recording::closeFile() {
    return m_openFile ? std::exchange(m_openFile, nullptr)->append(RecordingEndMarker) : Result<void>();
}

void Recording::close() {
    flush();
    if (!m_problem) m_problem = closeFile().failure();
}

void Recording::setFileFactory(FileFactory createFile) {
    m_createFile = std::move(createFile);
    m_problem.reset();
}

void Recording::setMaxDiskBytes(std::uint64_t bytes) {
    m_maxDiskBytes = bytes;
    makeRoom();
}

std::uint64_t Recording::diskBytes() const {
    std::uint64_t out = 0;
    for (const RecordingFilePtr& file : m_files)
        out += file->size();
    return out;
}

void Recording::makeRoom(std::uint64_t neededBytes) {
    for (std::uint64_t used = diskBytes(); !m_files.empty() && (m_problem || used + neededBytes > m_maxDiskBytes);
         m_files.pop_front()) {
        const RecordingFilePtr& file = m_files.front();
        used -= file->size();
        for (Entry& entry : m_entries)
            if (entry.blocks.file == file) entry.blocks = {};
        if (file == m_openFile) m_openFile.reset();
        file->discard();
    }
    for (; !m_entries.front().blocks.file && m_entries.size() > m_recent.size(); ++m_firstSegment)
        m_entries.pop_front();
}

Result<std::vector<FileRange>> Recording::contents() const {
    std::vector<FileRange> out{m_migration.isNeeded() ? m_savedHeader : rangeInMemory(encodeRecordingHeader(m_header))};
    for (std::size_t number = firstSegment(); number <= lastSegment(); ++number) {
        const bool isCurrent = number == lastSegment() && !m_recent.empty();
        if (const FileRange& blocks = m_entries[number - m_firstSegment].blocks; blocks.file && !isCurrent) {
            out.push_back(blocks);
            continue;
        }
        auto bytes = encodeBlock(*recentSegment(number));
        QS_TRY(bytes);
        out.push_back(rangeInMemory(std::move(bytes).value()));
    }
    out.push_back(rangeInMemory(trailer()));
    return out;
}

std::string Recording::trailer() const {
    return (m_verdict ? encodeVerdict(*m_verdict) : std::string()).append(RecordingEndMarker);
}

// --- BlockReader -----------------------------------------------------------------------------------------------------

Result<std::string> BlockReader::next() {
    if (isOvertaken()) {
        m_number = m_recording.lastSegment();
        m_position.reset();
    }
    for (;; ++m_number, m_position.reset()) {
        const auto segment = m_recording.segment(m_number);
        QS_TRY(segment);
        if (const SegmentPosition end = (*segment)->end(); m_position != end)
            return encodeBlock(**segment, std::exchange(m_position, end), m_compression);
        if (m_number == m_recording.lastSegment()) return std::string();
    }
}

void BlockReader::skipToEnd() {
    m_number = m_recording.lastSegment();
    m_position = m_recording.currentSegment().end();
}

}  // namespace qs::trace
