// The small picture of one system: its nodes, the sides of a cut, and on each side the value that its clients read. It
// is drawn by the painters of the topology canvas, without messages, clients and labels.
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

    /// `glides`: nodes move to new places in view.
    void showSystem(const SystemState& system, bool animate);
    const Layout& nodeLayout() const { return m_layout; }

signals:
    /// The user has chosen a fault, or its end, in the menu of a node or a link. `command`: its text.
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
    Layout currentLayout() const;
    void addFaultAction(QMenu& menu, const FaultAction& act);
    void fillMenu(QMenu& menu, NodeId node);
    void fillMenu(QMenu& menu, DirectedLink link);
    /// The middle of the value of a side.
    QPointF valuePosition(std::size_t side) const;
    /// The register and what the clients of a side found in it: "key 0 = 153 | 162".
    QString valueText(std::size_t side) const;
    void paintValue(QPainter& p, std::size_t side, const Theme& theme) const;
    /// The picture in words, for a screen reader.
    QString accessibleText() const;

    const Membership m_membership;
    bool m_showsFocusRing = false;  ///< the keyboard came here by the Tab key, so that its place has to be seen
    Scene m_scene;
    QString m_status;
    std::uint32_t m_key = DefaultRegister;
    std::vector<std::optional<QStringList>> m_values;
    std::map<NodeId, std::vector<FaultAction>> m_faultActions;
    Layout m_startLayout;
    Layout m_layout;                ///< places of the nodes, to which they glide
    QVariantAnimation m_animation;  ///< part of the way, 0 to 1
};

}  // namespace qs::app
