#include "engine/trace/stream/stream_hash.h"

namespace qs::trace {

StreamHash::StreamHash(const EnsembleSettings& settings) : m_writer(m_bytes, settings) {
    hashPendingBytes();
}

void StreamHash::add(const Batch& batch) {
    m_writer.write(batch);
    hashPendingBytes();
}

void StreamHash::hashPendingBytes() {
    for (const char c : m_bytes)
        m_value = (m_value ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
    m_bytes.clear();
}

}  // namespace qs::trace
