// A compact topology view of one system. It shows the nodes, the partition sides, and the value that clients read on
// each side. It reuses the painters of the main topology view but omits messages, clients and labels.
#pragma once

#include <QVariantAnimation>
#include <QWidget>

#include "app/workspaces/compare/comparison_state.h"

class QMenu;

namespace qs::app {

class CompareTopologyView : public QWidget {
    Q_OBJECT
public:
    explicit CompareTopologyView(const Membership& membership, QWidget* parent = nullptr);

    /// If `animate` is true, nodes move smoothly to their new positions.
    void showSystem(const SystemState& system, bool animate);
    const TopologyLayout& nodeLayout() const { return m_layout; }

signals:
    /// Emitted when the user injects or clears a fault from the context menu of a node or link.
    void faultRequested(const QString& command);

protected:
    bool event(QEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void relayout(bool animate);
    TopologyLayout currentLayout() const;
    void addFaultAction(QMenu& menu, const FaultMenuItem& act);
    void fillMenu(QMenu& menu, NodeId node);
    void fillMenu(QMenu& menu, DirectedLink link);
    /// Returns the center of the label that shows the register value on the given partition side.
    QPointF valuePosition(std::size_t side) const;
    /// Returns the label text with the register value that clients read on a partition side, such as "key 0 = 153 |
    /// 162".
    QString valueText(std::size_t side) const;
    void paintValue(QPainter& p, std::size_t side, const Theme& theme) const;
    /// Describes the view for screen readers.
    QString accessibleText() const;

    const Membership m_membership;
    bool m_showsFocusRing = false;  ///< True if the view received focus from the Tab key.
    TopologyScene m_scene;
    QString m_status;
    std::uint32_t m_key = DefaultRegister;
    std::vector<std::optional<QStringList>> m_values;
    std::map<NodeId, std::vector<FaultMenuItem>> m_faultActions;
    TopologyLayout m_startLayout;
    TopologyLayout m_layout;        ///< Target positions of the nodes.
    QVariantAnimation m_animation;  ///< Animates node movement. Its value is the progress, from 0 to 1.
};

}  // namespace qs::app
