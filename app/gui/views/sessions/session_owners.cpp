#include "app/gui/views/sessions/session_owners.h"

#include "engine/base/containers.h"

namespace qs::views {

SessionOwners::SessionOwners(const model::TraceIndex& index) : m_index(index) {
    connect(&index, &model::TraceIndex::restarted, this, [this] {
        m_directory = {};
        m_ended.clear();
        m_readSeq.reset();
    });
}

void SessionOwners::update() {
    const model::RecordStore& records = m_index.records();
    if (!m_readSeq) {
        m_directory.restore(records.checkpoint(), records.tables());
        m_readSeq = records.firstSeq() - 1;
    }

    while (*m_readSeq < records.lastSeq()) {
        m_directory.apply(records.at(++*m_readSeq), records.tables());
        if (const analysis::TracedSession* ended = m_directory.endedSession()) m_ended[ended->id] = ended->client;
    }
}

const analysis::ClientProcess& SessionOwners::ownerOf(SessionId session) const {
    auto* ended = findValue(m_ended, session);
    return ended ? *ended : m_directory.ownerOf(session);
}

}  // namespace qs::views
