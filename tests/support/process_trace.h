// Helpers for testing traces sent by server processes. They create transactions in one epoch, feed a collector and
// select records from a batch.
#pragma once

#include <QString>
#include <vector>

#include "engine/server/control/trace_collector.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::test {

/// Returns a transaction with zxid 1:COUNTER that creates the znode /nCOUNTER.
inline tree::TxnPtr txn(std::uint32_t counter) {
    tree::Txn t;
    t.zxid = Zxid::of(Epoch{1}, counter);
    t.body = tree::CreateTxn{"/n" + std::to_string(counter), tree::Data("x"), tree::openAcl(),
                             tree::ZnodeKind::Persistent, 1};
    return std::make_shared<const tree::Txn>(t);
}

/// Returns the records with an event of type E, in order.
template <class E>
std::vector<const trace::Record*> all(const trace::Batch& batch) {
    std::vector<const trace::Record*> out;
    for (const trace::Record& r : batch.records)
        if (trace::as<E>(r)) out.push_back(&r);
    return out;
}

/// Feeds one server's encoded trace sections to the collector. Returns an error message, or an empty string on success.
inline QString feed(control::TraceCollector& collector, NodeId server, const std::string& sections) {
    const auto error = collector.feed(server, sections).failure();
    return error ? QString::fromStdString(error->message()) : QString();
}

}  // namespace qs::test
