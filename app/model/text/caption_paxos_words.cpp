#include "app/model/text/caption_paxos_words.h"

#include <QCoreApplication>
#include <algorithm>

#include "app/model/store/text.h"
#include "app/model/text/caption_fault_words.h"
#include "app/model/text/paxos_words.h"

namespace qs::app {

namespace {

class PaxosCaptions {
    Q_DECLARE_TR_FUNCTIONS(PaxosCaptions)
public:
    PaxosCaptions(const Caption& caption, const TraceIndex& index)
        : m_c(caption),
          m_index(index),
          m_tables(index.tables()),
          m_paxos(index.shown().paxos()),
          m_rules(index.setting().paxos) {}

    std::optional<CaptionText> say() const {
        switch (m_c.kind) {
            case CaptionKind::PaxosStep:
                return step();
            case CaptionKind::Killed:
                return CaptionText{tr("%1 has crashed").arg(node()), whatACrashLeaves(), standing()};
            case CaptionKind::Restarted:
                return CaptionText{tr("%1 starts again").arg(node()), whatAStartKnows(), standing()};
            case CaptionKind::Frozen:
                return CaptionText{tr("%1 is frozen").arg(node()),
                                   tr("It does nothing, and the others hear only silence."), standing()};
            case CaptionKind::Thawed:
                return CaptionText{tr("%1 runs again").arg(node()), tr("It goes on where it stood."), standing()};
            case CaptionKind::LinksCut:
                return CaptionText{tr("%n link(s) are cut", nullptr, linkCount()),
                                   tr("No message passes: %1.").arg(linkText()), standing()};
            case CaptionKind::LinksHealed:
                if (!disturbedLinks(m_c, m_index.shown()).empty()) return {};
                return CaptionText{tr("%n link(s) work again", nullptr, linkCount()),
                                   tr("Messages pass again: %1.").arg(linkText()), standing()};
            case CaptionKind::MessageLost:
                return CaptionText{tr("%n message(s) lost", nullptr, m_c.count),
                                   tr("%1 never arrives: %2.").arg(latin(toString(m_c.message)), linkText()),
                                   tr("Paxos tolerates message loss. Unanswered requests are sent again.")};
            case CaptionKind::MessageRepeated:
                return CaptionText{tr("%n message(s) come twice", nullptr, m_c.count),
                                   tr("%1 comes twice: %2.").arg(latin(toString(m_c.message)), linkText()),
                                   tr("Paxos tolerates duplicates. No acceptor is counted twice.")};
            default:
                return {};
        }
    }

private:
    QString node() const { return spokenName(m_c.node, m_tables); }
    QString nodes() const { return spokenNames(m_c.nodes, m_tables); }
    bool single() const { return m_c.nodes.size() == 1; }
    QString text(trace::TextRef ref) const { return spelt(m_tables.text(ref)); }
    QString standing() const { return standingSentence(m_index); }

    /// Reason for which the rules of Paxos do not protect this run; empty: they do.
    QString whyUnsafe() const {
        if (m_rules.variant != ProtocolVariant::None) return tr("A bug is switched on, so this is not safe.");
        if (m_c.paxos.hasLostVotes) return tr("An acceptor has lost its votes, so this is not safe.");
        return {};
    }
    QString unlessUnsafe(const QString& why) const {
        const QString unsafe = whyUnsafe();
        return unsafe.isEmpty() ? why : unsafe;
    }

    // --- Steps of the protocol -------------------------------------------------------------------------------------

    std::optional<CaptionText> step() const {
        const trace::Record& r = m_c.record;
        if (const auto* e = trace::as<trace::ValueOffered>(r)) return offered(*e);
        if (const auto* e = trace::as<trace::BallotBegun>(r)) return begun(*e);
        if (const auto* e = trace::as<trace::BallotPromised>(r)) return promised(*e);
        if (const auto* e = trace::as<trace::ValueProposed>(r)) return proposed(*e);
        if (const auto* e = trace::as<trace::BallotAbandoned>(r)) return abandoned(*e);
        if (const auto* e = trace::as<trace::ValueAccepted>(r)) return accepted(*e);
        if (const auto* e = trace::as<trace::ValueChosen>(r)) return chosen(*e);
        if (const auto* e = trace::as<trace::ValueLearned>(r)) return learned(*e);
        if (trace::as<trace::VotesRead>(r)) return unreadable();
        if (const auto* e = trace::as<trace::MessageReceived>(r)) return refused(*e);
        return {};
    }

    /// A value that comes while a ballot is open begins none.
    CaptionText offered(const trace::ValueOffered& e) const {
        const PaxosNodeView& proposer = m_paxos.node(m_c.node);
        const QString value = text(e.value);
        const QString why = proposer.proposes.index == 0
                                ? tr("It proposes %1 there, unless a promise tells of another value.").arg(value)
                                : tr("It proposes %1 there, and %2 has to wait for a later ballot.")
                                      .arg(text(proposer.proposes), value);
        return {tr("%1 has got %2").arg(node(), value),
                tr("Its ballot %1 is still open, so it begins no other.").arg(spelt(proposer.ballot)), why};
    }

    CaptionText begun(const trace::BallotBegun& e) const {
        return {tr("%1 prepares ballot %2").arg(node(), spelt(e.ballot)),
                tr("It asks the acceptors to accept nothing below, and to tell what they have accepted."), standing()};
    }

    CaptionText promised(const trace::BallotPromised& e) const {
        const QString title = single() ? tr("%1 promises ballot %2") : tr("%1 promise ballot %2");
        const QString proposer = spokenName(e.ballot.proposer(), m_tables);
        const auto ballot = m_paxos.ballots().find(e.ballot);
        const bool isProposed = ballot != m_paxos.ballots().end() && ballot->second.value.index != 0;
        const QString why =
            isProposed ? standing()
            : m_c.paxos.missing == 0
                ? tr("A quorum has promised: %1 may propose a value once it hears from them.").arg(proposer)
                : tr("%1 may propose a value after %n more promise(s).", nullptr, m_c.paxos.missing).arg(proposer);
        return {title.arg(nodes(), spelt(e.ballot)), whatThePromiseTells(proposer), why};
    }

    QString whatThePromiseTells(const QString& proposer) const {
        if (m_c.paxos.isFaulty) return tr("A promise does not count if the acceptor cannot read its last vote.");
        if (m_c.paxos.value.index == 0)
            return single() ? tr("It will reject lower ballots, and reports no accepted value.")
                            : tr("They will reject lower ballots, and report no accepted value.");
        if (m_rules.variant == ProtocolVariant::Notes)
            return tr("By the bug that is switched on, %1 is not told of %2.").arg(proposer, text(m_c.paxos.value));
        return (single() ? tr("It tells %1 that it has accepted %2 in ballot %3.")
                         : tr("They tell %1 that they have accepted %2 in ballot %3."))
            .arg(proposer, text(m_c.paxos.value), spelt(m_c.paxos.ballot));
    }

    CaptionText proposed(const trace::ValueProposed& e) const {
        const QString value = text(e.value);
        if (!e.reporter && isHalf(e.ballot))
            return {tr("%1 proposes %2").arg(node(), value),
                    tr("By the bug that is switched on, half of the promises are enough for it."),
                    tr("The other half may have accepted another value, and has not answered.")};
        if (!e.reporter)
            return {tr("%1 proposes %2").arg(node(), value),
                    m_rules.variant == ProtocolVariant::Notes
                        ? tr("The promises told it nothing, so it takes its own value.")
                        : tr("No promise told of another value, so it may take its own."),
                    tr("It asks the acceptors to accept %1 in ballot %2.").arg(value, spelt(e.ballot))};
        const QString what =
            m_c.paxos.isReportedByQuorum
                ? tr("A quorum of acceptors reported accepting it in ballot %1.").arg(spelt(e.from))
                : (isOneOfSeveral(e) ? tr("%1 has accepted it in ballot %2, and the highest ballot counts.")
                                     : tr("%1 has accepted it in ballot %2, and said so in its promise."))
                      .arg(spokenName(e.reporter, m_tables), spelt(e.from));
        const bool knows = m_c.paxos.isReportedByQuorum || m_c.paxos.hasLearned;
        if (m_c.paxos.value.index == 0 || m_c.paxos.value == e.value)
            return {tr("%1 proposes %2 again").arg(node(), value), what,
                    knows ? tr("%1 knows that a value is already chosen.").arg(node())
                          : tr("It may be chosen already, so no later ballot may change it.")};
        const QString why = knows
                                ? tr("%1 must adopt the value of the highest-numbered accepted ballot reported, not "
                                     "%2. It also knows that a value is already chosen.")
                                : tr("It may be chosen already, and %1 cannot know: so it gives up %2, its own value.");
        return {tr("%1 has to propose %2").arg(node(), value), what, why.arg(node(), text(m_c.paxos.value))};
    }

    /// Whether the ballot has the promises of half of the acceptors alone, which a bug takes for a quorum.
    bool isHalf(const Ballot& ballot) const {
        const auto found = m_paxos.ballots().find(ballot);
        return m_rules.variant == ProtocolVariant::Half && found != m_paxos.ballots().end() &&
               2 * found->second.promised.size() == m_rules.acceptors.size();
    }

    /// Whether an acceptor that promised the ballot has accepted another value than the one that is proposed.
    bool isOneOfSeveral(const trace::ValueProposed& e) const {
        const auto ballot = m_paxos.ballots().find(e.ballot);
        if (ballot == m_paxos.ballots().end()) return false;
        const std::vector<NodeId> promised = ballot->second.promised.nodes();
        return std::ranges::any_of(promised, [&](NodeId node) {
            const trace::TextRef accepted = m_paxos.node(node).accepted;
            return accepted.index != 0 && accepted != e.value;
        });
    }

    CaptionText abandoned(const trace::BallotAbandoned& e) const {
        constexpr int Many = 3;
        const bool retries = m_c.paxos.value.index != 0 && !m_c.paxos.hasLearned;
        const QString why = !retries ? tr("%1 has nothing left to propose, so it does not retry.").arg(node())
                            : m_c.paxos.inVain >= Many
                                ? tr("%n ballot(s) in a row chose nothing: the proposers overtake each other. That is "
                                     "safe, but may go on for ever.",
                                     nullptr, m_c.paxos.inVain)
                                : tr("%1 tries again with a higher ballot.").arg(node());
        return {tr("Ballot %1 is rejected").arg(spelt(e.ballot)),
                tr("%1 has promised ballot %2, which is higher.").arg(spokenName(e.by, m_tables), spelt(e.promised)),
                why};
    }

    CaptionText accepted(const trace::ValueAccepted& e) const {
        const QString title = single() ? tr("%1 accepts %2") : tr("%1 accept %2");
        return {title.arg(nodes(), text(e.value)),
                single() ? tr("It has promised nothing above ballot %1.").arg(spelt(e.ballot))
                         : tr("They have promised nothing above ballot %1.").arg(spelt(e.ballot)),
                whatItStillTakes(e.value)};
    }

    QString whatItStillTakes(trace::TextRef value) const {
        if (m_c.paxos.missing == 0) return standing();
        if (std::ranges::find(m_paxos.chosen(), value, &ChosenValue::value) != m_paxos.chosen().end())
            return tr("It is chosen already; this ballot only repeats it.");
        return tr("It is chosen as soon as %n more acceptor(s) accept it in this ballot.", nullptr, m_c.paxos.missing);
    }

    CaptionText refused(const trace::MessageReceived& e) const {
        const trace::SentBallot& late = *std::get<trace::MessageSent>(m_index.records().at(e.sent).event).ballot();
        const QString value = text(late.value);
        // The picture shows a promise once it is on disk. The acceptor holds to it before.
        const bool isWritten = std::ranges::all_of(
            m_c.nodes.nodes(), [&](NodeId each) { return m_paxos.node(each).promised > late.ballot; });
        if (!single())
            return {tr("%1 refuse %2").arg(nodes(), value),
                    isWritten ? tr("They have promised a higher ballot.")
                              : tr("They hold to a higher ballot already, while their disks write the promise."),
                    standing()};
        return {tr("%1 refuses %2").arg(node(), value),
                tr("It has promised ballot %1, and %2 comes in ballot %3.")
                    .arg(spelt(m_paxos.node(m_c.node).bound()), value, spelt(late.ballot)),
                standing()};
    }

    CaptionText chosen(const trace::ValueChosen& e) const {
        const NodeSet by{e.acceptors};
        const QString value = text(e.value);
        const QString what = tr("%1 accepted %2 in ballot %3, and %4 of %5 are a quorum.")
                                 .arg(spokenNames(by, m_tables), value, spelt(e.ballot), QString::number(by.size()),
                                      QString::number(m_rules.acceptors.size()));
        if (m_c.paxos.earlier.index != 0)
            return {tr("A second value is chosen"), what,
                    tr("%1 was chosen before, and no protocol may allow two.").arg(text(m_c.paxos.earlier)) + u' ' +
                        whyUnsafe()};
        const QString why =
            m_c.about ? tr("%1 wants %2, but every quorum that it can ask has %3 in it, and they will tell.")
                            .arg(spokenName(m_c.about, m_tables), text(m_c.paxos.value), eitherName(by, m_tables))
                      : tr("Every quorum has %1 in it, so every later ballot hears of %2.")
                            .arg(eitherName(by, m_tables), value);
        return {tr("Chosen"), what, unlessUnsafe(why)};
    }

    CaptionText learned(const trace::ValueLearned& e) const {
        const auto& records = m_index.records();
        const auto* cause = records.contains(m_c.record.cause)
                                ? trace::as<trace::MessageReceived>(records.at(m_c.record.cause))
                                : nullptr;
        const QString title = single() ? tr("%1 knows that %2 is chosen") : tr("%1 know that %2 is chosen");
        const QString what = cause && cause->kind == MessageKind::Accepted
                                 ? tr("A quorum has told of accepting it in ballot %1.").arg(spelt(e.ballot))
                             : cause ? tr("%1 has told it.").arg(spokenName(cause->from, m_tables))
                                     : tr("It was chosen in ballot %1.").arg(spelt(e.ballot));
        return {title.arg(nodes(), text(e.value)), what, standing()};
    }

    CaptionText unreadable() const {
        return {tr("%1 cannot read what it has accepted").arg(node()),
                tr("Its promises do not count until it accepts again."),
                tr("What it accepted may be chosen, and nobody may promise not to know.")};
    }

    // --- Faults ----------------------------------------------------------------------------------------------------

    QString whatACrashLeaves() const {
        if (m_rules.acceptors.contains(m_c.node)) {
            if (m_index.shown().node(m_c.node).disk.has(trace::DiskState::Lying))
                return tr("Its disk ignores fsync, so a power failure can lose promises and votes.");
            return m_rules.variant == ProtocolVariant::Forgetful
                       ? tr("By the bug that is switched on, it forgets what it has promised.")
                       : tr("Its disk keeps what it has promised and accepted.");
        }
        if (!m_rules.proposers.contains(m_c.node)) return tr("What it has learned is gone, and can be learned again.");
        const bool isHeard =
            std::ranges::any_of(m_index.flights(), [this](const auto& each) { return each.second.from == m_c.node; });
        return isHeard ? tr("What it has sent is still under way.") : QString();
    }

    QString whatAStartKnows() const {
        if (m_rules.acceptors.contains(m_c.node)) {
            const Ballot forgotten = forgottenPromise();
            return forgotten ? tr("It has forgotten its promise of %1, so it may accept a lower ballot.")
                                   .arg(spelt(forgotten))
                             : tr("It holds to what its disk says of its promises and votes.");
        }
        if (!m_rules.proposers.contains(m_c.node)) return tr("It asks the acceptors what they have accepted.");
        return m_paxos.node(m_c.node).hasLostDisk
                   ? tr("Its disk has lost data, so it may reuse a ballot. That is not safe.")
                   : tr("It has forgotten its value, but never uses a ballot twice.");
    }

    /// The highest ballot that the acceptor has promised, if a bug that is switched on has made it forget that. Its
    /// disk has only the promise that comes with an acceptance.
    Ballot forgottenPromise() const {
        if (m_rules.variant != ProtocolVariant::Forgetful) return {};
        const auto& ballots = m_paxos.ballots();
        const auto last = std::find_if(ballots.rbegin(), ballots.rend(), [this](const auto& each) {
            return each.second.promised.contains(m_c.node) || each.second.accepted.contains(m_c.node);
        });
        const bool isKept = last == ballots.rend() || last->second.accepted.contains(m_c.node);
        return isKept ? Ballot{} : last->first;
    }

    int linkCount() const { return countLinks(m_c.links); }
    QString linkText() const { return listLinks(m_c.links, m_tables); }

    const Caption& m_c;
    const TraceIndex& m_index;
    const trace::Tables& m_tables;
    const PaxosPicture& m_paxos;  ///< the ensemble at the moment shown
    const PaxosRules& m_rules;
};

}  // namespace

std::optional<CaptionText> paxosWordsOf(const Caption& caption, const TraceIndex& index) {
    std::optional<CaptionText> text = PaxosCaptions(caption, index).say();
    if (!text) return {};
    for (QString* each : {&text->title, &text->what, &text->why})
        if (!each->isEmpty()) each->front() = each->front().toUpper();  // "node 2" may begin it
    return text;
}

}  // namespace qs::app
