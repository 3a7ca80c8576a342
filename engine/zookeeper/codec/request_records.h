// Request and reply records that can appear both standalone and inside a multi, and the multi record itself. Internal
// to the codec. See client_protocol.h for the wire format.
#pragma once

#include "engine/zookeeper/codec/client_protocol.h"
#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

/// Reads a create request. `opcode` must be Create, Create2, CreateContainer or CreateTtl.
tree::CreateRequest readCreateRequest(JuteReader& r, Opcode opcode);
tree::DeleteRequest readDeleteRequest(JuteReader& r);
tree::SetDataRequest readSetDataRequest(JuteReader& r);
void write(JuteWriter& w, const tree::CreateRequest& r);
Opcode opcodeOf(const tree::CreateRequest& r);

/// Precedes each operation of a multi. The default values form the end marker.
struct MultiHeader {
    std::int32_t opcode = -1;
    bool done = true;
    std::int32_t error = -1;
};

tree::MultiRequest readMultiRequest(JuteReader& r);
MultiReadRequest readMultiReadRequest(JuteReader& r);
void write(JuteWriter& w, const tree::MultiRequest& r);
void write(JuteWriter& w, const MultiReadRequest& r);

/// Writes the length prefix and header of a reply.
void writeReplyPrefix(JuteWriter& w, std::size_t length, const ReplyHeader& header);
/// Writes a reply record, either standalone or as a multi result. `opcode` determines the layout.
void writeReplyBody(JuteWriter& w, std::int32_t opcode, const ReplyBody& body);
ReplyBody readReplyBody(JuteReader& r, std::int32_t opcode);
void writeMultiResultEntry(JuteWriter& w, const ReplyBody::Part& part);
void writeMultiResults(JuteWriter& w, const std::vector<ReplyBody::Part>& parts);
std::vector<ReplyBody::Part> readMultiResults(JuteReader& r);

}  // namespace qs::codec
