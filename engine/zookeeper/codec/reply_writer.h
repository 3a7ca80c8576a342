// Encodes the reply to a read a little at a time, and in pieces, so that a long one is never copied as a whole. The
// byte table is in client_protocol.h.
#pragma once

#include <list>
#include <vector>

#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

/// The caller writes the fields of the record in the order of the byte table.
class ReplyWriter {
public:
    ReplyWriter();

    /// A vector of strings: beginNames(), name() for each one, and endNames().
    void beginNames();
    void name(std::string_view name);
    void endNames();
    void stat(const tree::Stat& stat) { m_chunks.back().stat(stat); }
    void number(std::int32_t number) { m_chunks.back().i32(number); }
    /// A whole result of a multiRead.
    void result(const ReplyBody::Part& part);
    /// The result of a getChildren in a multiRead, up to its beginNames().
    void beginChildrenResult();
    void endResults();

    /// Begins a new piece.
    void startChunk() { m_chunks.emplace_back(); }
    /// The pieces of the whole frame, in their order; none is empty. A header with an error is the only piece.
    std::list<std::string> frame(const ReplyHeader& header) &&;

private:
    /// The place of the count of the present vector, and its value so far.
    struct Count {
        std::size_t chunk = 0;
        std::size_t offset = 0;
        std::int32_t names = 0;
    };

    std::vector<Writer> m_chunks;  ///< Invariant: the first one begins with room for the length and the header
    Count m_count;
};

}  // namespace qs::codec
