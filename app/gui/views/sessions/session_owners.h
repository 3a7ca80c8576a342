// Knows the process that owns each session in the records that are in memory. It reads them on demand.
#pragma once

#include <QObject>

#include "app/model/index/trace_index.h"
#include "engine/analysis/history/session_directory.h"

namespace qs::views {

class SessionOwners : public QObject {
public:
    explicit SessionOwners(const model::TraceIndex& index);

    /// Reads the records that have arrived since the last call.
    void update();
    /// The process ID is 0 if the process is unknown.
    const analysis::ClientProcess& ownerOf(SessionId session) const;

private:
    const model::TraceIndex& m_index;
    analysis::SessionDirectory m_directory;
    std::map<SessionId, analysis::ClientProcess> m_ended;  ///< The cursor may precede the end of a session.
    std::optional<std::uint64_t> m_readSeq;                ///< Unset until the checkpoint has been read.
};

}  // namespace qs::views
