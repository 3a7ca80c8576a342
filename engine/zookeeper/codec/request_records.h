// Request and reply records that can appear both standalone and inside a multi, and the multi record itself. Internal
// to the codec. See client_protocol.h for the wire format.
#pragma once

#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

/// `opcode` must be one of the four create opcodes.
tree::CreateRequest readCreate(Reader& r, Opcode opcode);
tree::DeleteRequest readDelete(Reader& r);
tree::SetDataRequest readSetData(Reader& r);
void write(Writer& w, const tree::CreateRequest& r);
void write(Writer& w, const tree::DeleteRequest& r);
void write(Writer& w, const tree::SetDataRequest& r);
Opcode opcodeOf(const tree::CreateRequest& r);

/// Precedes each operation of a multi. The default values form the end marker.
struct MultiHeader {
    std::int32_t opcode = -1;
    bool done = true;
    std::int32_t error = -1;
};
void writeMultiHeader(Writer& w, const MultiHeader& h);

tree::MultiRequest readMulti(Reader& r);
MultiReadRequest readMultiRead(Reader& r);
void write(Writer& w, const tree::MultiRequest& r);
void write(Writer& w, const MultiReadRequest& r);

/// Writes the length prefix and header of a reply.
void writeFrameHead(Writer& w, std::size_t length, const ReplyHeader& header);
/// Writes a reply record, either standalone or as a multi result. `opcode` determines the layout.
void writeReplyBody(Writer& w, std::int32_t opcode, const ReplyBody& body);
ReplyBody readReplyBody(Reader& r, std::int32_t opcode);
void writeResult(Writer& w, const ReplyBody::Part& part);
void writeResults(Writer& w, const std::vector<ReplyBody::Part>& parts);
std::vector<ReplyBody::Part> readResults(Reader& r);

}  // namespace qs::codec
