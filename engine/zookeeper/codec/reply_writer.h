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

    /// To write a string vector, call beginNames(), then name() for each element, then endNames().
    void beginNames();
    void name(std::string_view name);
    void endNames();
    void stat(const tree::Stat& stat) { m_chunks.back().stat(stat); }
    void number(std::int32_t number) { m_chunks.back().i32(number); }
    /// Writes one complete multiRead result.
    void result(const ReplyBody::Part& part);
    /// Starts a getChildren result in a multiRead. Call beginNames() next.
    void beginChildrenResult();
    void endResults();

    void startChunk() { m_chunks.emplace_back(); }
    /// Returns the frame as a sequence of nonempty chunks. If the header has an error, it is the only chunk.
    std::list<std::string> frame(const ReplyHeader& header) &&;

private:
    /// The position and current value of the open vector's element count.
    struct Count {
        std::size_t chunk = 0;
        std::size_t offset = 0;
        std::int32_t names = 0;
    };

    std::vector<Writer> m_chunks;  ///< The first chunk starts with space reserved for the length and the header.
    Count m_count;
};

}  // namespace qs::codec
