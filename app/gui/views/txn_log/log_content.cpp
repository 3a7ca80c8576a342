#include "app/gui/views/txn_log/log_content.h"

#include "app/gui/views/txn_log/raft_log_content.h"
#include "app/gui/views/txn_log/slot_log_content.h"
#include "app/gui/views/txn_log/version_log_content.h"
#include "app/gui/views/txn_log/zab_log_content.h"

namespace qs::views {

std::unique_ptr<LogContent> makeLogContent(const model::TraceIndex& index) {
    switch (index.settings().protocol) {
        case Protocol::MultiPaxos:
            return std::make_unique<SlotLogContent>(index);
        case Protocol::Raft:
            return std::make_unique<RaftLogContent>(index);
        case Protocol::Eventual:
            return std::make_unique<VersionLogContent>(index);
        case Protocol::Zab:
        case Protocol::Paxos:  // Paxos has no log, and shows a BallotGrid instead.
            break;
    }
    return std::make_unique<ZabLogContent>(index);
}

}  // namespace qs::views
