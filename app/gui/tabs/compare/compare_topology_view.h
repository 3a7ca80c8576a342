// The topology view of one system in a comparison. Below each partition side, it shows the value that clients read
// there. It plays a sample of the system's messages. Its context menus inject faults into both systems.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include "app/gui/tabs/compare/comparison_state.h"
#include "app/gui/tabs/compare/sample_layer.h"
#include "app/gui/views/topology/topology_view.h"

class QMenu;

namespace qs::tabs {

class CompareTopologyView : public views::TopologyView {
    Q_OBJECT
public:
    explicit CompareTopologyView(QWidget* parent = nullptr);

    /// If `animate` is true, nodes move smoothly to their new positions, and messages move along their links.
    void showSystem(const SystemState& system, bool animate);
    /// Sets the pace of the sample, or turns it off. See drawsSample().
    void setSpeed(const SpeedSettings& speed);
    /// Ends the sample that is playing. Call this when its run is replaced.
    void stopSample();
    const std::vector<SampleLayer::Label>& messageLabels() const { return m_sample.labels(); }

signals:
    /// Emitted when the user injects or clears a fault from the context menu of a node or link.
    void faultRequested(const QString& command);

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    QString toolTipAt(QPoint position) const;
    void showScene(const SystemState& system);
    /// Moves the labels of the sample, and repaints only where they were and are. Runs the timer while it plays.
    void updateSample();
    void addFaultAction(QMenu& menu, const views::FaultMenuItem& item);
    void fillMenu(QMenu& menu, NodeId node);
    void fillMenu(QMenu& menu, views::DirectedLink link);
    /// Returns the space for the label that shows the register value of a partition side, in widget coordinates.
    QRectF valueArea(std::size_t side) const;
    /// Returns the label text with the register value that clients read on a partition side, such as "read 153 | 162".
    QString valueText(std::size_t side) const;
    void paintValue(QPainter& p, std::size_t side, const Theme& theme) const;
    /// Describes the view for screen readers.
    QString accessibleText() const;

    bool m_showsFocusRing = false;  ///< True if the view received focus from the Tab key.
    bool m_animates = true;
    SampleLayer m_sample;
    QTimer m_frameTimer{this};
    QElapsedTimer m_frameClock;
    QString m_status;
    std::vector<std::optional<QStringList>> m_values;
    std::map<NodeId, std::vector<views::FaultMenuItem>> m_faultActions;
};

}  // namespace qs::tabs
