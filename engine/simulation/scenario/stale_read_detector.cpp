#include "engine/simulation/scenario/stale_read_detector.h"

#include <algorithm>

#include "engine/base/containers.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::scenario {

void StaleReadDetector::observe(const trace::Record& record, const trace::Tables& tables) {
    if (m_hasFoundOne) return;
    if (const auto* call = trace::as<trace::ClientCall>(record)) onCall(*call, tables);
    if (const auto* response = trace::as<trace::ClientReturn>(record)) onReturn(*response);
}

void StaleReadDetector::onCall(const trace::ClientCall& call, const trace::Tables& tables) {
    using enum codec::Opcode;
    const auto opcode = static_cast<codec::Opcode>(call.opcode);
    const bool isWrite = opcode == Create || opcode == Create2 || opcode == SetData || opcode == Delete;
    if (!isWrite && opcode != GetData && opcode != Exists) return;

    // Some calls never return, and a run can write any number of paths. Forgetting them can only hide a stale read.
    constexpr std::size_t MaxEntries = 10'000;
    if (m_calls.size() > MaxEntries) m_calls.clear();
    if (m_lastWrites.size() > MaxEntries) m_lastWrites.clear();

    const std::string& path = tables.text(call.path);
    auto* write = findValue(m_lastWrites, path);
    m_calls[{call.session, call.xid}] = {path, isWrite, write ? *write : Zxid{}};
}

void StaleReadDetector::onReturn(const trace::ClientReturn& response) {
    const auto pending = m_calls.extract({response.session, response.xid});
    if (!pending) return;

    const Call& call = pending.mapped();
    const bool isOk = response.error == tree::ErrorCode::Ok;
    if (call.isWrite && isOk) m_lastWrites[call.path] = std::max(m_lastWrites[call.path], response.zxid);

    // A response has the zxid of the state that it shows.
    const bool showsState = isOk || response.error == tree::ErrorCode::NoNode;
    if (!call.isWrite && showsState && response.zxid < call.lastWrite) m_hasFoundOne = true;
}

}  // namespace qs::scenario
