#include "app/model/store/text.h"
#include "app/model/text/record_words.h"

namespace qs::app {

QString RecordWords::text(trace::TextRef ref) const {
    return QString::fromStdString(m_tables.text(ref));
}

QString RecordWords::name(NodeId node) const {
    return QString::fromStdString(m_tables.nameOf(node));
}

// --- Proposers -----------------------------------------------------------------------------------------------------

QString RecordWords::words(const trace::ValueOffered& e) const {
    return tr("is to propose \"%1\"").arg(text(e.value));
}

QString RecordWords::words(const trace::BallotBegun& e) const {
    return tr("begins ballot %1").arg(spelt(e.ballot));
}

QString RecordWords::words(const trace::ValueProposed& e) const {
    const QString value = text(e.value);
    if (!e.reporter)
        return tr("proposes \"%1\" in ballot %2: no promise tells of another value").arg(value, spelt(e.ballot));
    return tr("proposes \"%1\" in ballot %2, because %3 has accepted it in ballot %4")
        .arg(value, spelt(e.ballot), name(e.reporter), spelt(e.from));
}

QString RecordWords::words(const trace::BallotAbandoned& e) const {
    return tr("gives up ballot %1: %2 has promised ballot %3").arg(spelt(e.ballot), name(e.by), spelt(e.promised));
}

// --- Acceptors -----------------------------------------------------------------------------------------------------

QString RecordWords::words(const trace::BallotPromised& e) const {
    return tr("promises ballot %1").arg(spelt(e.ballot));
}

QString RecordWords::words(const trace::ValueAccepted& e) const {
    return tr("accepts \"%1\" in ballot %2").arg(text(e.value), spelt(e.ballot));
}

QString RecordWords::words(const trace::ValueChosen& e) const {
    QStringList acceptors;
    for (const NodeId n : NodeSet{e.acceptors}.nodes())
        acceptors << name(n);
    return tr("completes a quorum: \"%1\" is chosen, accepted in ballot %2 by %3")
        .arg(text(e.value), spelt(e.ballot), acceptors.join(QStringLiteral(", ")));
}

QString RecordWords::words(const trace::VotesRead& e) const {
    if (!e.promised && !e.isFaulty) return tr("has promised and accepted nothing");
    const QString promised = spelt(e.promised);
    if (e.isFaulty) return tr("has promised ballot %1, and cannot read what it has accepted").arg(promised);
    if (!e.accepted) return tr("has promised ballot %1, and accepted nothing").arg(promised);
    return tr("has promised ballot %1, and accepted \"%2\" in ballot %3")
        .arg(promised, text(e.value), spelt(e.accepted));
}

// --- Learners and messages -----------------------------------------------------------------------------------------

QString RecordWords::words(const trace::ValueLearned& e) const {
    return tr("knows that \"%1\" is chosen").arg(text(e.value));
}

QString RecordWords::ballot(trace::MessageKind kind, const trace::SentBallot& content) const {
    const QString what = spelt(kind);
    if (content.asksBallot) return tr("%1 for a ballot").arg(what);
    if (!content.ballot) return what;
    const QString all = QStringLiteral("%1 %2").arg(what, spelt(content.ballot));
    if (content.isFaulty) return tr("%1, cannot read what it has accepted").arg(all);
    if (content.other && content.value.index == 0) return tr("%1, has promised %2").arg(all, spelt(content.other));
    if (content.other) return tr("%1, has accepted \"%2\" in %3").arg(all, text(content.value), spelt(content.other));
    return content.value.index == 0 ? all : QStringLiteral("%1 \"%2\"").arg(all, text(content.value));
}

}  // namespace qs::app
