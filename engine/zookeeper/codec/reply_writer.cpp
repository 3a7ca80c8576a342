#include "engine/zookeeper/codec/reply_writer.h"

#include <utility>

#include "engine/zookeeper/codec/request_records.h"

namespace qs::codec {

ReplyWriter::ReplyWriter() : m_chunks(1) {
    constexpr std::size_t TypicalBytes = 256;
    m_chunks.front().reserve(TypicalBytes);
    writeReplyPrefix(m_chunks.front(), 0, {});
}

void ReplyWriter::beginNameList() {
    m_count = {m_chunks.size() - 1, m_chunks.back().bytes().size(), 0};
    m_chunks.back().writeInt32(0);
}

void ReplyWriter::writeName(std::string_view name) {
    m_chunks.back().write(name);
    ++m_count.names;
}

void ReplyWriter::endNameList() {
    JuteWriter count;
    count.writeInt32(m_count.names);
    m_chunks[m_count.chunk].overwrite(m_count.offset, count);
}

void ReplyWriter::writeMultiResult(const ReplyBody::Part& part) {
    writeMultiResultEntry(m_chunks.back(), part);
}

void ReplyWriter::beginChildrenResult() {
    m_chunks.back().write(MultiHeader{std::to_underlying(Opcode::GetChildren), false, 0});
}

void ReplyWriter::endMultiResults() {
    m_chunks.back().write(MultiHeader{});
}

std::list<std::string> ReplyWriter::takeFrame(const ReplyHeader& header) && {
    if (header.error != tree::ErrorCode::Ok) *this = {};
    std::size_t size = 0;
    for (const JuteWriter& each : m_chunks)
        size += each.bytes().size();
    JuteWriter head;
    writeReplyPrefix(head, size - LengthPrefixBytes, header);
    m_chunks.front().overwrite(0, head);
    std::list<std::string> out;
    for (JuteWriter& each : m_chunks)
        if (!each.bytes().empty()) out.push_back(each.take());
    return out;
}

}  // namespace qs::codec
