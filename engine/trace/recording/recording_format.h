// Encodes and decodes the parts of a recording file. trace-formats.md specifies the format.
//
// A recording is untrusted input. The decoders check every length before allocating, and a decoded segment defines
// every text and transaction that it refers to. Errors have the location "byte N", where N is an offset in the file.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.h"
#include "engine/trace/record/ensemble_settings.h"
#include "engine/trace/recording/migration.h"
#include "engine/trace/recording/segment.h"

namespace qs::trace {

inline constexpr std::string_view RecordingMagic = "QSRECORD";
/// The last bytes of a complete recording.
inline constexpr std::string_view RecordingEndMarker = "QEND";
/// No header is longer than this.
inline constexpr std::size_t MaxRecordingHeaderBytes = 65'536;
/// The size of the fixed part at the start of a block.
inline constexpr std::size_t BlockPrefixBytes = 20;
/// The limit for each list in a segment, such as its records.
inline constexpr std::size_t MaxSegmentEntries = 1UZ << 21U;

struct RecordingHeader {
    EnsembleSettings settings;
    /// The wall-clock time at time 0 of the trace, in milliseconds since 1970. It is 0 if the time is virtual.
    std::int64_t startUnixMs = 0;
    bool tracesAllReads = false;  ///< Whether the trace contains the reads that set no watch.
};

std::string encodeRecordingHeader(const RecordingHeader& header);
/// Decodes the header at the start of `bytes`, and stores its length in `size`. If `migration` is not null, it receives
/// the migration for the rest of that file.
Result<RecordingHeader> decodeRecordingHeader(std::string_view bytes, std::size_t& size,
                                              Migration* migration = nullptr);

/// Why a test run failed. It is the last part of that run's recording.
struct Verdict {
    struct InjectedFault {
        VirtualTime time;
        std::string command;
    };
    VirtualTime time;  ///< The moment of the failure.
    std::string message;
    std::vector<InjectedFault> faults = {};  ///< The latest faults of the run, oldest first.
};
inline constexpr std::string_view VerdictMagic = "QRES";
inline constexpr std::size_t MaxVerdictBytes = 65'536;

/// Shortens the texts and the list of faults, so that the result fits in MaxVerdictBytes.
std::string encodeVerdict(const Verdict& verdict);
/// Decodes the verdict at the start of `bytes`, which is at `offset` in the file, and stores its length in `size`.
Result<Verdict> decodeVerdict(std::string_view bytes, std::uint64_t offset, std::size_t& size);

enum class Compression : std::uint8_t { None, Fast };

/// Returns a block with the segment so far. If `from` is set, the block continues the blocks that hold the segment up
/// to that position. Fails if the segment exceeds the limits of the format.
Result<std::string> encodeBlock(const Segment& segment, const std::optional<SegmentPosition>& from = {},
                                Compression compression = Compression::Fast);

/// What the first BlockPrefixBytes bytes of a block tell.
struct BlockLayout {
    bool isContinuation = false;  ///< The block adds to the segment of the previous block.
    std::size_t indexBytes = 0;   ///< The length of the part that decodeBlockIndex() needs.
    std::uint64_t totalBytes = 0;
};
/// In the following functions, `bytes` starts with the block, and `offset` is the block's position in the file.
Result<BlockLayout> decodeBlockLayout(std::string_view bytes, std::uint64_t offset);
/// Returns a segment that has only the summary so far, and the violations and symptoms of this block.
Result<Segment> decodeBlockIndex(std::string_view bytes, std::uint64_t offset);
/// Adds the block to `segment`, which must be empty unless the block is a continuation. `checkers` provides the names
/// of the invariants. The statuses of other invariants are omitted. After an error, no records have been added.
Result<void> decodeBlock(std::string_view bytes, std::uint64_t offset, const EnsembleSettings& settings,
                         const std::vector<CheckerStatus>& checkers, Segment& segment, const Migration& migration = {});

}  // namespace qs::trace
