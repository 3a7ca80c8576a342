#include "app/workspaces/compare/system_words.h"

#include <QCoreApplication>
#include <algorithm>

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

class SystemWords {
    Q_DECLARE_TR_FUNCTIONS(CompareWords)
};

enum class SystemKind {
    Zab,
    SyncedZab,
    ReadOnlyZab,
    ApStore,
    Siblings,
    Leaderless,  ///< several nodes take part in a request
};

SystemKind kindOf(const compare::SystemPlan& system) {
    const StoreRules& rules = system.lab.eventual.rules;
    if (system.lab.protocol == Protocol::Eventual)
        return !rules.isAlone()      ? SystemKind::Leaderless
               : rules.keepsSiblings ? SystemKind::Siblings
                                     : SystemKind::ApStore;
    return system.syncsReads ? SystemKind::SyncedZab : system.lab.readOnly ? SystemKind::ReadOnlyZab : SystemKind::Zab;
}

QString zabMeaning() {
    return SystemWords::tr(
        "The protocol of ZooKeeper. A leader orders all writes, and a quorum confirms each, so a side without a quorum "
        "takes none. For writes that is the C of CAP, for consistent, and only for them is ZAB called CP: no quorum "
        "confirms a read, so ZAB as a whole is not linearizable.");
}

}  // namespace

QString systemName(const compare::SystemPlan& system) {
    const StoreRules& rules = system.lab.eventual.rules;
    switch (kindOf(system)) {
        case SystemKind::Zab:
            return SystemWords::tr("ZAB");
        case SystemKind::SyncedZab:
            return SystemWords::tr("ZAB with sync");
        case SystemKind::ReadOnlyZab:
            return SystemWords::tr("ZAB, read-only");
        case SystemKind::ApStore:
            return SystemWords::tr("AP store");
        case SystemKind::Siblings:
            return SystemWords::tr("AP store, siblings");
        case SystemKind::Leaderless:
            return SystemWords::tr("Leaderless r=%1 w=%2").arg(rules.reads).arg(rules.writes);
    }
    return {};
}

QString systemCalled(const compare::SystemPlan& system) {
    switch (kindOf(system)) {
        case SystemKind::Zab:
            return SystemWords::tr("ZAB", "within a sentence");
        case SystemKind::SyncedZab:
            return SystemWords::tr("ZAB with sync", "within a sentence");
        case SystemKind::ReadOnlyZab:
            return SystemWords::tr("ZAB in read-only mode", "within a sentence");
        case SystemKind::ApStore:
            return SystemWords::tr("the AP store", "within a sentence");
        case SystemKind::Siblings:
            return SystemWords::tr("the store with siblings", "within a sentence");
        case SystemKind::Leaderless:
            return SystemWords::tr("the leaderless store", "within a sentence");
    }
    return {};
}

QString systemWords(const compare::SystemPlan& system) {
    const StoreRules& rules = system.lab.eventual.rules;
    switch (kindOf(system)) {
        case SystemKind::Zab:
            return SystemWords::tr("needs a majority (CP for writes)");
        case SystemKind::SyncedZab:
            return SystemWords::tr("syncs first (CP for writes)");
        case SystemKind::ReadOnlyZab:
            return SystemWords::tr("reads everywhere");
        case SystemKind::ApStore:
            return SystemWords::tr("answers everywhere (AP)");
        case SystemKind::Siblings:
            return SystemWords::tr("keeps both (AP)");
        case SystemKind::Leaderless:
            return SystemWords::tr("%n nodes each", nullptr, std::max(rules.reads, rules.writes));
    }
    return {};
}

QString systemMeaning(const compare::SystemPlan& system) {
    const StoreRules& rules = system.lab.eventual.rules;
    switch (kindOf(system)) {
        case SystemKind::Zab:
            return zabMeaning() + u' ' + SystemWords::tr("Reads come from the nearest node, and may lag.");
        case SystemKind::SyncedZab:
            return zabMeaning() + u' ' +
                   SystemWords::tr(
                       "Here each client sends a sync before it reads. Its node then first catches up with the leader, "
                       "so reads take longer, and a side without a leader answers none. Only a leader that does not "
                       "know yet that it is cut off can still show the past.");
        case SystemKind::ReadOnlyZab:
            return zabMeaning() + u' ' +
                   SystemWords::tr(
                       "Here a node without a leader still answers reads, of clients that open a read-only session "
                       "there, from two seconds after it lost its leader. What they read may be old, or never have "
                       "been "
                       "confirmed.");
        case SystemKind::ApStore:
            return SystemWords::tr(
                "Every node takes reads and writes without asking another one. That is the A of CAP, for available. "
                "During a cut the sides go apart, and afterwards one value wins.");
        case SystemKind::Siblings:
            return SystemWords::tr(
                "Every node takes reads and writes without asking another one. That is the A of CAP, for available. "
                "Concurrent writes are kept as siblings, so a write is lost only if disks lose it. After a partition, "
                "a read can return several values. A write replaces the values that its client has read, so each "
                "client "
                "reads before it writes.");
        case SystemKind::Leaderless:
            return SystemWords::tr(
                       "There is no leader. A read needs %1 nodes and a write needs %2, so a side with fewer nodes "
                       "cannot answer that kind of request. An unacknowledged write can still take effect.")
                       .arg(rules.reads)
                       .arg(rules.writes) +
                   u' ' +
                   (rules.keepsSiblings ? SystemWords::tr("Concurrent writes are kept as siblings.")
                                        : SystemWords::tr("The write with the latest timestamp wins. With clock skew, "
                                                          "that can be an earlier write."));
    }
    return {};
}

}  // namespace qs::app
