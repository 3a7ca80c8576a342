#include "app/model/store/text.h"
#include "app/model/text/record_words.h"

namespace qs::app {

QString RecordWords::words(const trace::VersionKept& e) const {
    if (e.replaced == Zxid{}) return tr("has %1 on disk").arg(txn(e.txn));
    return tr("has %1 on disk, in place of %2").arg(txn(e.txn), spelt(e.replaced));
}

QString RecordWords::words(const trace::DeletionForgotten& e) const {
    return tr("forgets %1").arg(txn(e.txn));
}

QString RecordWords::words(const trace::VersionsRead& e) const {
    return e.count == 0 ? tr("finds no znode on its disk")
                        : tr("finds %n znode(s) on its disk", nullptr, static_cast<int>(e.count));
}

QString RecordWords::words(const trace::HandoffChanged& e) const {
    if (e.away) return tr("keeps what it writes for node %1, which does not answer").arg(spelt(e.peer));
    return tr("hears node %1 again, and hands over %n znode(s)", nullptr, static_cast<int>(e.kept)).arg(spelt(e.peer));
}

QString RecordWords::words(const trace::RequestDeclined& e) const {
    return tr("refuses: %1").arg(inWindowLanguage(m_tables.said(e.reason)));
}

QString RecordWords::version(trace::MessageKind kind, const trace::SentVersion& content) const {
    const QString what = spelt(kind);
    if (content.txn) return QStringLiteral("%1 %2").arg(what, txn(content.txn));
    QString out = content.path.index == 0 ? what : QStringLiteral("%1 %2").arg(what, text(content.path));
    if (content.zxid != Zxid{}) out += QLatin1Char(' ') + spelt(content.zxid);
    return out;
}

}  // namespace qs::app
