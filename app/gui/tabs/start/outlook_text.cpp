#include "app/gui/tabs/start/outlook_text.h"

#include <algorithm>
#include <ranges>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"

namespace qs::tabs {

using simulator::Candidacy;

QString OutlookText::verdict(const Candidacy& candidacy, Protocol protocol) {
    if (candidacy.result == Candidacy::Result::Wins) {
        const bool isExact = candidacy.certainVoters == candidacy.possibleVoters;
        const QString text =
            isExact ? tr("Can win, with votes from %1") : tr("Can win. With the gray values, its votes come from %1");
        return text.arg(nodeListText(candidacy.assumedVoters));
    }

    // A Raft candidate that is only behind in its term catches up when it is denied.
    if (traitsOf(protocol).hasRequestLog && candidacy.winsEventually) {
        const QString text = candidacy.result == Candidacy::Result::Depends
                                 ? tr("Can win, with votes from %1, if its term is high enough")
                                 : tr("Loses, because its term is too low. Can win later, with votes from %1");
        return text.arg(nodeListText(candidacy.eventualVoters));
    }

    if (candidacy.result == Candidacy::Result::Depends) {
        const QString text = candidacy.winsAsAssumed
                                 ? tr("Depends. With the gray values, can win, with votes from %1")
                                 : tr("Depends. With the gray values, cannot win, with votes only from %1");
        return text.arg(nodeListText(candidacy.assumedVoters));
    }

    const NodeSet voters = candidacy.possibleVoters.unite(candidacy.eventualVoters);
    return tr("Cannot win, with votes at most from %1").arg(nodeListText(voters));
}

QString OutlookText::summary(const simulator::ElectionOutlook& outlook, Protocol protocol) {
    QStringList sentences{dependence(outlook, protocol), commonEntries(outlook, protocol),
                          tr("These answers assume that all rules are on. They do not say what is committed.")};
    sentences.removeAll(QString());
    return joinSentences(sentences);
}

QString OutlookText::dependence(const simulator::ElectionOutlook& outlook, Protocol protocol) {
    if (outlook.decidingFields.empty()) return {};

    const auto nodesFor = [&outlook](const char* field) {
        const auto found = outlook.decidingFields.find(field);
        if (found == outlook.decidingFields.end()) return QString();
        return (found->second.size() == 1 ? tr("node %1") : tr("nodes %1")).arg(nodeListPhrase(found->second));
    };
    if (!traitsOf(protocol).hasRequestLog) {
        return tr("The answers depend on the currentEpoch of %1, because a vote compares it before the zxid.")
            .arg(nodesFor("currentEpoch"));
    }

    const QString terms = nodesFor("term");
    const QString votes = nodesFor("vote");
    if (terms.isEmpty()) return tr("Whether a first attempt succeeds depends on the vote of %1.").arg(votes);
    if (votes.isEmpty()) return tr("Whether a first attempt succeeds depends on the term of %1.").arg(terms);
    return tr("Whether a first attempt succeeds depends on the term of %1, and on the vote of %2.").arg(terms, votes);
}

QString OutlookText::commonEntries(const simulator::ElectionOutlook& outlook, Protocol protocol) {
    if (std::ranges::none_of(std::views::values(outlook.candidacies), &Candidacy::winsEventually))
        return tr("No node can win, because too many are down.");
    if (!outlook.lastCommonEntry) return {};

    const Zxid last = *outlook.lastCommonEntry;
    if (last == Zxid()) return tr("No entry is in the log of every possible leader.");
    if (traitsOf(protocol).hasRequestLog)
        return tr("Every possible leader has the entries up to index %1.").arg(last.counter());
    return tr("Every possible leader has the transactions up to %1.").arg(toQString(last));
}

}  // namespace qs::tabs
