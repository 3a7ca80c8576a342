#include "engine/trace/stream/stream_writer.h"

#include "engine/base/phrases.h"
#include "engine/trace/stream/encoding.h"
#include "engine/zookeeper/codec/snapshot.h"

namespace qs::trace {

namespace {

/// Appends `tag`, the bytes that `write` produces, and the checksum of both.
template <class Write>
void writeSection(std::string& bytes, std::string_view tag, Write write) {
    const std::size_t begin = bytes.size();
    bytes += tag;
    Encoder out(bytes);
    write(out);
    out.checksum(begin);
}

}  // namespace

StreamWriter::StreamWriter(std::string& out, const EnsembleSettings& settings) : m_out(out) {
    const char version = settings.coverage.isComplete() ? '8' : '9';
    writeSection(m_out, std::string(StreamMagic) + version, [&](Encoder& header) { header.settings(settings); });
}

void StreamWriter::write(const Batch& batch) {
    for (const Text& text : batch.texts)
        writeSection(m_out, {}, [&](Encoder& out) { out.text(text); });
    for (const TxnEntry& entry : batch.txns) {
        writeSection(m_out, "X", [&](Encoder& out) {
            out.field(entry.previous);
            out.txn(*entry.txn);
        });
        if (entry.treeAfterTxn)
            writeSection(m_out, "S", [&](Encoder& out) { out.bytes(codec::encodeSnapshot(*entry.treeAfterTxn)); });
    }
    for (const Record& record : batch.records)
        Encoder(m_out).recordSection(record);
}

}  // namespace qs::trace
