#include "engine/zookeeper/codec/reply_writer.h"

#include "engine/zookeeper/codec/request_records.h"

namespace qs::codec {

ReplyWriter::ReplyWriter() : m_chunks(1) {
    constexpr std::size_t TypicalBytes = 256;
    m_chunks.front().reserve(TypicalBytes);
    writeFrameHead(m_chunks.front(), 0, {});
}

void ReplyWriter::beginNames() {
    m_count = {m_chunks.size() - 1, m_chunks.back().bytes().size(), 0};
    m_chunks.back().i32(0);
}

void ReplyWriter::name(std::string_view name) {
    m_chunks.back().string(name);
    ++m_count.names;
}

void ReplyWriter::endNames() {
    Writer count;
    count.i32(m_count.names);
    m_chunks[m_count.chunk].overwrite(m_count.offset, count);
}

void ReplyWriter::result(const ReplyBody::Part& part) {
    writeResult(m_chunks.back(), part);
}

void ReplyWriter::beginChildrenResult() {
    writeMultiHeader(m_chunks.back(), {static_cast<std::int32_t>(Opcode::GetChildren), false, 0});
}

void ReplyWriter::endResults() {
    writeMultiHeader(m_chunks.back(), {});
}

std::list<std::string> ReplyWriter::frame(const ReplyHeader& header) && {
    if (header.error != tree::ErrorCode::Ok) *this = {};
    std::size_t size = 0;
    for (const Writer& each : m_chunks)
        size += each.bytes().size();
    Writer head;
    writeFrameHead(head, size - LengthSize, header);
    m_chunks.front().overwrite(0, head);
    std::list<std::string> out;
    for (Writer& each : m_chunks)
        if (!each.bytes().empty()) out.push_back(each.take());
    return out;
}

}  // namespace qs::codec
