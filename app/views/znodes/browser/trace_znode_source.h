// Provides the znode browser with a replica's tree from the trace. When two replicas are compared, the source contains
// the znodes of both trees and marks the differences.
#pragma once

#include "app/ui/style/theme.h"
#include "app/views/znodes/browser/tree_comparison.h"
#include "app/views/znodes/browser/znode_source.h"

namespace qs::app {

class TraceZnodeSource : public ZnodeSource {
    Q_OBJECT
public:
    /// DifferenceColumn is empty unless two trees are compared.
    enum Column { NameColumn, DifferenceColumn, DataColumn };

    explicit TraceZnodeSource(QObject* parent = nullptr);

    /// Shows `tree`, compared with `other` if it is given. Large trees are compared in the background. If each tree is
    /// a later copy of the previous one, the cost is proportional to the number of changes.
    void setTrees(const tree::Tree& tree, const std::optional<tree::Tree>& other = std::nullopt);
    /// Removes all znodes, including the root.
    void clear();
    /// Sets the replica names used in the Difference column. Changing a name clears that column until the next
    /// setTrees().
    void setReplicaNames(const QString& here, const QString& there);
    void setTheme(const Theme& theme);

    const tree::Tree& tree() const { return m_tree; }
    bool isComparing() const { return m_other.has_value(); }
    const TreeComparison& comparison() const { return m_comparison; }
    /// Returns the znode from the shown tree, otherwise from the other tree, or null if neither contains it.
    const tree::Znode* find(std::string_view path) const;

    bool isRemote() const override { return false; }
    std::optional<Entry> entry(const std::string& path) const override;
    std::optional<Page> children(const std::string& path, const std::string& from) override;
    ZnodeWalk* startWalk(const std::string& root, bool withData, QObject* parent) override;
    QStringList columnTitles() const override;
    QVariant data(const std::string& path, int column, int role) const override;

private:
    /// Emits entriesChanged() for one of the two trees. Returns false if there were too many changes to list.
    bool reportChanges(const tree::Tree& before, const tree::Tree& now);
    QVariant nameData(const std::string& path, int role) const;
    QString markText(const std::string& path) const;
    QColor markColor(const std::string& path) const;
    QVariant preview(const std::string& path) const;

    bool m_hasTree = false;
    tree::Tree m_tree;
    std::optional<tree::Tree> m_other;
    TreeComparison m_comparison;
    QString m_here;
    QString m_there;
    Theme m_theme = lightTheme();
};

}  // namespace qs::app
