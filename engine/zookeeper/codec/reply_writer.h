// Encodes a read response incrementally and in chunks, so that a large response is never copied as a whole. See
// client_protocol.h for the wire format.
#pragma once

#include <list>
#include <vector>

#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

/// The caller must write the fields in wire order.
class ReplyWriter {
public:
    ReplyWriter();

    /// To write a string vector, call beginNameList(), then writeName() for each element, then endNameList().
    void beginNameList();
    void writeName(std::string_view name);
    void endNameList();
    void writeStat(const tree::Stat& stat) { m_chunks.back().write(stat); }
    void writeInt32(std::int32_t number) { m_chunks.back().writeInt32(number); }
    /// Writes one complete multiRead result.
    void writeMultiResult(const ReplyBody::Part& part);
    /// Starts a getChildren result in a multiRead. Call beginNameList() next.
    void beginChildrenResult();
    void endMultiResults();

    void startChunk() { m_chunks.emplace_back(); }
    /// Returns the frame as a sequence of nonempty chunks. If `header` contains an error, the frame consists only of
    /// the header.
    std::list<std::string> takeFrame(const ReplyHeader& header) &&;

private:
    /// The position and current value of the element count of the vector being written.
    struct Count {
        std::size_t chunk = 0;
        std::size_t offset = 0;
        std::int32_t names = 0;
    };

    std::vector<JuteWriter> m_chunks;  ///< The first chunk starts with space reserved for the length and the header.
    Count m_count;
};

}  // namespace qs::codec
