// Provides the znode browser with a replica's tree from the trace. When two replicas are compared, the source contains
// the znodes of both trees and marks the differences.
#pragma once

#include "app/gui/views/znodes/browser/tree_comparison.h"
#include "app/gui/views/znodes/browser/znode_row.h"
#include "app/gui/views/znodes/browser/znode_source.h"

namespace qs::views {

class ZnodeAnnotations;

class TraceZnodeSource : public ZnodeSource {
    Q_OBJECT
public:
    TraceZnodeSource();

    /// Shows `tree`, compared with `other` if it is given. Large trees are compared in the background. If each tree is
    /// a later copy of the previous one, the cost is proportional to the number of changes.
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other = std::nullopt);
    /// Removes all znodes, including the root.
    void clear();
    /// Sets the replica names used in the badges of a comparison. Changing a name clears those badges until the next
    /// setTrees().
    void setReplicaNames(const QString& here, const QString& there);
    /// `annotations` must exist whenever data() is called.
    void setAnnotations(const ZnodeAnnotations& annotations) { m_annotations = &annotations; }

    const tree::Tree& tree() const { return m_tree; }
    bool isComparing() const { return m_other.has_value(); }
    const TreeComparison& comparison() const { return m_comparison; }
    /// Returns the znode from the shown tree, otherwise from the other tree, or null if neither contains it.
    const tree::Znode* find(std::string_view path) const;

    bool isRemote() const override { return false; }
    std::optional<Entry> entry(const std::string& path) const override;
    std::optional<Page> children(const std::string& path, const std::string& from) override;
    model::ZnodeWalk* startWalk(const std::string& root, bool withData, QObject* parent) override;
    QStringList columnTitles() const override;
    QVariant data(const std::string& path, int column, int role) const override;

private:
    /// Emits entriesChanged() for one of the two trees. Returns false if there were too many changes to list.
    bool reportChanges(const tree::Tree& before, const tree::Tree& now);
    QString markText(const std::string& path) const;
    QString preview(const std::string& path, const tree::Znode& znode) const;
    QList<ZnodeBadge> lifetimeBadges(const tree::Znode& znode) const;
    ZnodeRow rowOf(const std::string& path, const tree::Znode& znode) const;
    QString describe(const std::string& path, const tree::Znode& znode) const;

    bool m_hasTree = false;
    tree::Tree m_tree;
    std::optional<tree::Tree> m_other;
    TreeComparison m_comparison;
    QString m_here;
    QString m_there;
    const ZnodeAnnotations* m_annotations = nullptr;  ///< Null if the tree belongs to no ensemble.
};

}  // namespace qs::views
