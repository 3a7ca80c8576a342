#include "app/backend/simulator/spooled_text.h"

#include <algorithm>

#include "app/common/temporary_directory.h"

namespace qs::backend {

void SpooledText::append(std::string_view text) {
    if (m_tail.size() >= MaxInMemoryBytes) spool();
    m_tail += text;
}

void SpooledText::truncate(std::size_t size) {
    m_spooled = std::min(m_spooled, size);
    m_tail.resize(size - m_spooled);
}

void SpooledText::spool() {
    if (m_failed) return;

    if (!m_file) {
        m_file = std::make_unique<QTemporaryFile>(findScratchDirectory() + QStringLiteral("/quorumscope-run-XXXXXX"));
        m_failed = !m_file->open();
        if (m_failed) return;
        QFile::remove(m_file->fileName());
    }

    const auto size = static_cast<qint64>(m_tail.size());
    const bool written = m_file->seek(static_cast<qint64>(m_spooled)) && m_file->write(m_tail.data(), size) == size;
    m_failed = !written || !m_file->flush();
    if (m_failed) return;

    m_spooled += m_tail.size();
    m_tail.clear();
}

std::string SpooledText::read() const {
    std::string out;
    if (m_spooled > 0 && m_file->seek(0)) {
        out.resize(m_spooled);
        const qint64 count = m_file->read(out.data(), static_cast<qint64>(m_spooled));
        out.resize(static_cast<std::size_t>(std::max<qint64>(count, 0)));
    }
    return out + m_tail;
}

}  // namespace qs::backend
