#include "app/workspaces/compare/cap_words.h"

#include <QCoreApplication>

#include "app/workspaces/compare/compare_words.h"

namespace qs::app {

namespace {

class CapWords {
    Q_DECLARE_TR_FUNCTIONS(CompareWords)
};

/// Empty: every request was answered.
QString availabilityGivenUp(const CutCost& cost, int servers) {
    if (cost.asked.answered == cost.asked.due) return {};
    if (cost.noWrite.empty()) return CapWords::tr("availability for a while");
    if (cost.noWrite.size() == servers) return CapWords::tr("availability at all nodes");
    return CapWords::tr("availability at %1").arg(atNodes(cost.noWrite));
}

/// Empty: no client can tell that anything was given up.
QString consistencyGivenUp(const CutCost& cost) {
    const bool losesWrites = cost.lost + cost.atRisk > 0;
    if (cost.oldReads == 0) return losesWrites ? CapWords::tr("confirmed writes") : QString();
    return losesWrites || cost.isForked ? CapWords::tr("consistency") : CapWords::tr("fresh reads");
}

}  // namespace

QString capMeaning() {
    return CapWords::tr(
        "CAP is no choice of two out of three. Cuts (P) happen, and during one no system can both answer every request "
        "at every node (availability, A) and act as one single copy (consistency, C). A system can also give up some "
        "of both. \"Fresh reads\" are a part of C: a system that gives up only these keeps one order of writes, but "
        "may show an old value.");
}

QString conclusionOn(const ComparedMoment& moment, std::size_t cut) {
    NodeSet stopped;
    for (const ComparedSystem& system : moment.systems)
        stopped = stopped.unite(system.meters.cuts.at(cut).stopped);
    const QString sizes = sizesOf(moment.cuts[cut]);
    const QString sentence =
        stopped.empty() ? CapWords::tr("CAP, cut %1: %2.").arg(sizes)
                        : CapWords::tr("CAP, cut %1 combined with the failure of %2: %3.").arg(sizes, atNodes(stopped));
    QStringList parts;
    for (const ComparedSystem& system : moment.systems) {
        const auto servers = static_cast<int>(system.scene.nodes.size());
        const CutCost& cost = system.meters.cuts.at(cut);
        if (!cost.isTelling) return sentence.arg(CapWords::tr("too few answers were due to tell what it costs"));
        const QString name = systemCalled(system.plan);
        const QString first = availabilityGivenUp(cost, servers);
        const QString second = consistencyGivenUp(cost);
        if (first.isEmpty() && second.isEmpty()) {
            parts << CapWords::tr("no client of %1 noticed it").arg(name);
        } else if (first.isEmpty() || second.isEmpty()) {
            parts << CapWords::tr("%1 gave up %2").arg(name, first + second);
        } else {
            parts << CapWords::tr("%1 gave up %2, and %3").arg(name, first, second);
        }
    }
    return sentence.arg(parts.join(CapWords::tr("; ", "between the parts of a sentence")));
}

QString conclusionOf(const ComparedMoment& moment) {
    const compare::Cut* cut = moment.lastCut();
    return cut ? conclusionOn(moment, static_cast<std::size_t>(cut - moment.cuts.data()))
               : CapWords::tr("CAP asks what a system gives up during a cut. So far no cut has divided the nodes.");
}

}  // namespace qs::app
