#include "app/workspaces/compare/system_words.h"

#include <QCoreApplication>
#include <algorithm>

namespace qs::app {

namespace {

struct SystemTexts {
    Q_DECLARE_TR_FUNCTIONS(CompareWords)

public:
    static SystemTexts forZab(const compare::SystemPlan& system);
    static SystemTexts forStore(const StoreRules& rules);

    QString name;
    QString nameInSentence;
    QString summary;
    QString description;
};

SystemTexts SystemTexts::forZab(const compare::SystemPlan& system) {
    const QString zab =
        tr("The protocol of ZooKeeper. A leader orders all writes, and a quorum confirms each, so a side without a "
           "quorum takes none. For writes that is the C of CAP, for consistent, and only for them is ZAB called CP: no "
           "quorum confirms a read, so ZAB as a whole is not linearizable.") +
        u' ';
    if (system.syncsReads)
        return {tr("ZAB with sync"), tr("ZAB with sync", "within a sentence"), tr("syncs first (CP for writes)"),
                zab + tr("Here each client sends a sync before it reads. Its node then first catches up with the "
                         "leader, so reads take longer, and a side without a leader answers none. Only a leader that "
                         "does not know yet that it is cut off can still show the past.")};
    if (system.lab.readOnly)
        return {tr("ZAB, read-only"), tr("ZAB in read-only mode", "within a sentence"), tr("reads everywhere"),
                zab + tr("Here a node without a leader still answers reads, of clients that open a read-only session "
                         "there, from two seconds after it lost its leader. What they read may be old, or never have "
                         "been confirmed.")};
    return {tr("ZAB"), tr("ZAB", "within a sentence"), tr("needs a majority (CP for writes)"),
            zab + tr("Reads come from the nearest node, and may lag.")};
}

SystemTexts SystemTexts::forStore(const StoreRules& rules) {
    if (!rules.isAlone())
        return {
            tr("Leaderless r=%1 w=%2").arg(rules.reads).arg(rules.writes),
            tr("the leaderless store", "within a sentence"),
            tr("%n nodes each", nullptr, std::max(rules.reads, rules.writes)),
            tr("There is no leader. A read needs %1 nodes and a write needs %2, so a side with fewer nodes cannot "
               "answer that kind of request. An unacknowledged write can still take effect.")
                    .arg(rules.reads)
                    .arg(rules.writes) +
                u' ' +
                (rules.keepsSiblings
                     ? tr("Concurrent writes are kept as siblings.")
                     : tr("The write with the latest timestamp wins. With clock skew, that can be an earlier write."))};
    if (rules.keepsSiblings)
        return {tr("AP store, siblings"), tr("the store with siblings", "within a sentence"), tr("keeps both (AP)"),
                tr("Every node takes reads and writes without asking another one. That is the A of CAP, for available. "
                   "Concurrent writes are kept as siblings, so a write is lost only if disks lose it. After a "
                   "partition, a read can return several values. A write replaces the values that its client has read, "
                   "so each client reads before it writes.")};
    return {tr("AP store"), tr("the AP store", "within a sentence"), tr("answers everywhere (AP)"),
            tr("Every node takes reads and writes without asking another one. That is the A of CAP, for available. "
               "During a cut the sides go apart, and afterwards one value wins.")};
}

SystemTexts textsOf(const compare::SystemPlan& system) {
    return system.lab.protocol == Protocol::Eventual ? SystemTexts::forStore(system.lab.eventual.rules)
                                                     : SystemTexts::forZab(system);
}

}  // namespace

QString systemName(const compare::SystemPlan& system) {
    return textsOf(system).name;
}

QString systemCalled(const compare::SystemPlan& system) {
    return textsOf(system).nameInSentence;
}

QString systemWords(const compare::SystemPlan& system) {
    return textsOf(system).summary;
}

QString systemMeaning(const compare::SystemPlan& system) {
    return textsOf(system).description;
}

}  // namespace qs::app
