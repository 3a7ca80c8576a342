// Helpers for tests of the traces that server processes send. They make transactions of one epoch, feed a collector,
// and pick records from a batch.
#pragma once

#include <QString>
#include <vector>

#include "engine/server/control/collector.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::test {

/// A transaction with zxid 1:COUNTER that creates the znode /nCOUNTER.
inline tree::TxnPtr txn(std::uint32_t counter) {
    tree::Txn t;
    t.zxid = Zxid::of(Epoch{1}, counter);
    t.body = tree::CreateTxn{"/n" + std::to_string(counter), tree::Data("x"), tree::openAcl(),
                             tree::ZnodeKind::Persistent, 1};
    return std::make_shared<const tree::Txn>(t);
}

/// The records with an event of type E, in order.
template <class E>
std::vector<const trace::Record*> all(const trace::Batch& batch) {
    std::vector<const trace::Record*> out;
    for (const trace::Record& r : batch.records)
        if (trace::as<E>(r)) out.push_back(&r);
    return out;
}

/// Feeds encoded trace sections of one server to the collector. Returns its error message; empty if there is none.
inline QString feed(control::Collector& collector, NodeId server, const std::string& sections) {
    const auto error = collector.feed(server, sections);
    return error ? QString::fromStdString(error->message()) : QString();
}

}  // namespace qs::test
