#include "app/backend/simulator/spooled_text.h"

#include <algorithm>

#include "app/common/temporary_directory.h"

namespace qs::backend {

void SpooledText::append(std::string_view text) {
    if (m_canSpool && m_tail.size() >= MaxInMemoryBytes) m_canSpool = spool();
    m_tail += text;
}

void SpooledText::truncate(std::size_t size) {
    m_spooledBytes = std::min(m_spooledBytes, size);
    m_tail.resize(size - m_spooledBytes);
}

bool SpooledText::spool() {
    if (!m_file) {
        m_file = std::make_unique<QTemporaryFile>(findScratchDirectory() + QStringLiteral("/quorumscope-run-XXXXXX"));
        if (!m_file->open()) return false;
        QFile::remove(m_file->fileName());
    }

    const auto size = static_cast<qint64>(m_tail.size());
    const bool written =
        m_file->seek(static_cast<qint64>(m_spooledBytes)) && m_file->write(m_tail.data(), size) == size;
    if (!written || !m_file->flush()) return false;

    m_spooledBytes += m_tail.size();
    m_tail.clear();
    return true;
}

std::string SpooledText::read() const {
    std::string out;
    if (m_spooledBytes > 0 && m_file->seek(0)) {
        out.resize(m_spooledBytes);
        const qint64 count = m_file->read(out.data(), static_cast<qint64>(m_spooledBytes));
        out.resize(static_cast<std::size_t>(std::max<qint64>(count, 0)));
    }
    return out + m_tail;
}

}  // namespace qs::backend
