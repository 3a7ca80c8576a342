#include "app/backend/recording_files/history_copy.h"

#include <algorithm>

#include "app/backend/recording_files/recording_files.h"

namespace qs::backend {

namespace {

/// A read-only file that consists of ranges of other files.
class JoinedFile final : public trace::RecordingFile {
public:
    JoinedFile(std::vector<trace::FileRange> ranges, std::function<bool()> isCanceled)
        : m_ranges(std::move(ranges)), m_isCanceled(std::move(isCanceled)) {
        for (const trace::FileRange& range : m_ranges)
            m_ends.push_back(size() + range.size);
    }

    std::uint64_t size() const override { return m_ends.empty() ? 0 : m_ends.back(); }

    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        if (m_isCanceled()) return Error{{}, "canceled"};

        std::string out;
        auto number = static_cast<std::size_t>(std::ranges::upper_bound(m_ends, offset) - m_ends.begin());
        for (; number < m_ranges.size() && out.size() < count; ++number) {
            const trace::FileRange& range = m_ranges[number];
            const std::uint64_t remaining = m_ends[number] - (offset + out.size());
            const auto wanted = static_cast<std::size_t>(std::min<std::uint64_t>(remaining, count - out.size()));

            const auto part = range.file->read(range.offset + range.size - remaining, wanted);
            QS_TRY(part);
            out += *part;
            if (part->size() < wanted) break;
        }
        return out;
    }

    Result<void> append(std::string_view) override { return Error{{}, "a copy of the history is read-only"}; }

private:
    const std::vector<trace::FileRange> m_ranges;
    const std::function<bool()> m_isCanceled;
    std::vector<std::uint64_t> m_ends;  ///< The offset in this file at which each range ends.
};

}  // namespace

Result<HistoryCopy> copyHistory(const trace::Recording& recording, VirtualTime from, int runNumber) {
    auto contents = recording.contents();
    QS_TRY(contents);
    HistoryCopy out{std::move(contents).value(), runNumber};

    // The header is followed by one range for each segment. Several segments can start at the same time.
    const std::size_t skipped = recording.segmentAt(from - VirtualTime{1}) - recording.firstSegment();
    const auto firstSegment = out.contents.begin() + 1;
    out.contents.erase(firstSegment, firstSegment + static_cast<std::ptrdiff_t>(skipped));
    return out;
}

Result<trace::Recording> openCopy(const HistoryCopy& copy, std::function<bool()> isCanceled) {
    return openRecordingIn({std::make_shared<JoinedFile>(copy.contents, std::move(isCanceled))});
}

}  // namespace qs::backend
