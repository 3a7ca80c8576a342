// What the ensemble adds to the rows of one replica's tree: who watches and owns a znode, which replicas have another
// value, and which znodes have just changed.
#pragma once

#include <QCoreApplication>
#include <map>

#include "app/gui/views/znodes/browser/watch_model.h"
#include "app/gui/views/znodes/browser/znode_row.h"

namespace qs::views {

class ZnodeAnnotations {
    Q_DECLARE_TR_FUNCTIONS(ZnodeAnnotations)
public:
    ZnodeAnnotations(const model::TraceIndex& index, const model::ClientInfo& clients)
        : m_index(index), m_clients(clients), m_watches(index, clients) {}

    WatchModel& watches() { return m_watches; }
    /// Reads the state at the cursor, for the `tree` of the replica `shown`. Returns true if the rows must be
    /// repainted.
    bool refresh(NodeId shown, const tree::Tree& tree);
    /// Returns true if the time at the cursor has started or ended a highlight since refresh().
    bool isHighlightStale() const { return recentWrite() != m_recentWrite || m_watches.isHighlightStale(); }

    bool isChanged(const std::string& path, const tree::Znode& znode) const;
    QString ownerOf(const tree::Znode& znode) const;
    /// These return one badge, or none.
    QList<ZnodeBadge> replicaBadges(const std::string& path, const tree::Znode& znode) const;
    QList<ZnodeBadge> watchBadges(const std::string& path) const;

private:
    /// Returns the transaction that the shown replica has just applied, or nullopt.
    std::optional<Zxid> recentWrite() const;

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    WatchModel m_watches;
    NodeId m_shown;
    Zxid m_shownZxid;  ///< The last transaction of the shown tree.
    std::optional<Zxid> m_recentWrite;
    /// The trees of the running replicas that differ from the shown tree.
    std::map<NodeId, tree::Tree> m_otherTrees;
};

}  // namespace qs::views
