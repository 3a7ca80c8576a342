// Builds the FaultChanged events whose arguments are encoded.
#pragma once

#include "engine/trace/record/record.h"

namespace qs::test {

inline trace::FaultChanged holdEvent(NodeId from, NodeId to, bool on, std::optional<MessageKind> kind,
                                     std::optional<Zxid> zxid = {}, trace::TextRef path = {}) {
    Fault filter;
    filter.setMessageFilter(kind, zxid);
    return {FaultKind::Hold, on, from, to, filter.amount, filter.detail, path};
}

inline trace::FaultChanged clientLinkEvent(trace::TextRef client, std::uint64_t cutFrom, VirtualTime delay) {
    const Fault fault = Fault::ofClient({}, {NodeSet{cutFrom}, delay});
    return {fault.kind, fault.on, {}, {}, fault.amount, fault.detail, client};
}

}  // namespace qs::test
