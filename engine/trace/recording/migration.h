// Converts the parts of a recording in an earlier format while they are read, so that no other code knows those
// formats. trace-formats.md lists how they differ from the current one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "engine/trace/recording/segment.h"
#include "engine/trace/stream/encoding.h"

namespace qs::trace {

/// The format that this build writes.
inline constexpr std::uint32_t RecordingVersion = 7;

class Migration {
public:
    /// Changes nothing.
    Migration() = default;
    /// Requires: `version` is from 1 to RecordingVersion.
    Migration(std::uint32_t version, bool hasRealServers) : m_version(version), m_hasRealServers(hasRealServers) {}

    bool isNeeded() const { return m_version != RecordingVersion; }

    /// Reads the part of the header that follows `tracesAllReads`.
    EnsembleSettings readSettings(Decoder& in) const;

    /// How a list of records is stored.
    struct RecordList {
        std::uint32_t count = 0;
        bool isPacked = true;
    };
    RecordList readRecordList(Decoder& in) const;
    /// Reads a record of a list that is not packed, and returns it as RecordPacker::unpack() does.
    static std::string readPlainRecord(Decoder& in, Protocol protocol);

    /// Returns the bytes of an event with the number and the fields that it has now. `time` is that of its record.
    /// Invalid bytes are returned unchanged.
    static std::string convertEvent(std::string_view bytes, VirtualTime time);
    /// Converts the values of a decoded record, and the text of its command. Requires: `tables` defines its texts.
    void convertRecord(Record& record, SegmentTables& tables) const;
    /// Converts what needs all blocks of a segment.
    void convertSegment(Segment& segment) const;
    /// Returns the command in the current syntax. A command that has this syntax is returned unchanged.
    std::string convertCommand(const std::string& text) const;

private:
    /// Reads the settings, and returns them in the current encoding.
    std::string convertSettings(Decoder& in, bool hasCoverage) const;
    /// Returns the time that a disk with this slowdown factor has added to each sync.
    VirtualTime syncDelayOf(std::int64_t factor) const;

    std::uint32_t m_version = RecordingVersion;
    bool m_hasRealServers = false;
};

}  // namespace qs::trace
