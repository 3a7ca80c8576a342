#include "app/model/text/record_words.h"

#include "app/model/store/text.h"
#include "app/model/store/txn_words.h"

namespace qs::app {

QString RecordWords::describe(const trace::Record& record, const trace::Tables& tables, const ClientFacts* clients) {
    const RecordWords all(tables, clients, record.seq);
    return std::visit([&](const auto& event) { return all.words(event); }, record.event);
}

QString RecordWords::line(const trace::Record& record, const trace::Tables& tables, const ClientFacts* clients) {
    const QString what = describe(record, tables, clients);
    if (!record.node) return QStringLiteral("%1  -  %2").arg(spelt(record.at), what);
    return tr("%1  node %2  %3").arg(spelt(record.at), spelt(record.node), what);
}

QString RecordWords::txn(trace::TxnRef ref) const {
    return TxnWords::describe(ref, m_tables);
}

}  // namespace qs::app
