// Records of requests and replies that travel both alone and within a multi, and the record of the multi itself.
// Internal to the codec; the byte table is in client_protocol.h.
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

/// The record before each part of a multi. With its default values it is the end mark.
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

/// Writes the length of a reply's frame, and its header.
void writeFrameHead(Writer& w, std::size_t length, const ReplyHeader& header);
/// Writes the record of a reply, alone or as a result in a multi. `opcode` decides its layout.
void writeReplyBody(Writer& w, std::int32_t opcode, const ReplyBody& body);
ReplyBody readReplyBody(Reader& r, std::int32_t opcode);
void writeResult(Writer& w, const ReplyBody::Part& part);
void writeResults(Writer& w, const std::vector<ReplyBody::Part>& parts);
std::vector<ReplyBody::Part> readResults(Reader& r);

}  // namespace qs::codec
