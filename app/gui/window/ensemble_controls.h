// The controls at the top right that select what is running: the protocol, the number of nodes, and whether the nodes
// are simulated or real processes. A change replaces the run.
//
// A change takes two steps:
//  1. choose() shows the choice, which is then *pending* until a timer calls apply().
//  2. apply() requests the ensemble. The controls are then *switching* until setRun() is called.
// The user can choose again while the controls are switching, so both can be true. If the choice is refused or
// canceled, showRunningChoice() ends both.
//
// The exception is another size for a cluster that can be reconfigured. The run then stays, and the controls are
// *resizing* until endResize(). The user can choose again meanwhile, which only changes resizeTarget().
#pragma once

#include <QToolButton>
#include <optional>

#include "app/gui/ui/widgets/segmented_control.h"
#include "app/gui/ui/widgets/single_shot_timer.h"
#include "app/gui/window/ensemble_choice.h"
#include "app/gui/window/window_info.h"
#include "app/model/run/view_context.h"

namespace qs::window {

class RunFiles;

class EnsembleControls : public QWidget {
    Q_OBJECT
public:
    explicit EnsembleControls(RunFiles& files);

    /// Shows a new run, and ends any switch. Both references must be valid until the next call.
    void setRun(const WindowInfo& info, const model::ViewContext& context);

    /// Returns the user's latest choice, which may not be running yet.
    const EnsembleChoice& choice() const { return m_choice; }
    /// Returns whether the controls have requested another ensemble.
    bool isSwitching() const { return m_switch.has_value(); }
    /// Offers Apache's servers beside the protocols. `unavailableReason` is empty if they are installed.
    void offerApache(std::function<QString()> unavailableReason) { m_apacheReason = std::move(unavailableReason); }

    /// Sets why the shown cluster cannot be resized, as a clause. The reason is empty if it can.
    void setFixedSizeReason(const QString& reason);
    /// Returns the number of voters that the shown cluster is to have, or nullopt unless the controls are resizing.
    std::optional<int> resizeTarget() const { return m_resizeTarget; }
    /// Shows the size that the cluster has reached.
    void endResize();

    /// Sets the number of voters of the cluster that is about to open, which may differ from the choice. Requires: the
    /// controls are switching.
    void setNextClusterSize(int voterCount) { m_switch->nextClusterSize = voterCount; }
    /// Replaces the notice about the previous run. Requires: the controls are switching.
    void setSwitchNotice(const QString& notice) { m_switch->notice = notice; }

signals:
    void processesRequested(const qs::window::EnsembleChoice& choice);
    /// Emitted when resizeTarget() has been set.
    void resizeRequested();

private:
    struct Switch {
        QString reason;            ///< Why the choice needs another cluster. May be empty.
        bool changesSize = false;  ///< Whether the user has chosen another size while looking at real processes.
        QString notice = {};       ///< Says where the previous run is. May be empty.
        std::optional<int> nextClusterSize = {};
    };

    QWidget* createCountBox();
    QWidget* createNodeSwitch();
    void finishSwitch(const Switch& finished, int chosenSize);
    void fillProtocolMenu();
    void addApacheTo(QMenu& menu);

    EnsembleChoice runningChoice() const;
    void showRunningChoice();
    void followMembership();
    void choose(const EnsembleChoice& choice);
    bool hasPendingChoice() const { return m_applyTimer.isActive(); }
    void apply();
    void beginResize(int voterCount);

    bool showsCluster() const { return !m_info->clusterName.isEmpty(); }
    bool isClusterSizeChanging() const;
    /// Returns why `choice` needs a cluster other than the shown one, or an empty string if it does not.
    QString otherClusterReason(const EnsembleChoice& choice) const;
    /// Like otherClusterReason(), and adds that the shown cluster keeps its data.
    QString otherClusterWarning(const EnsembleChoice& choice) const;

    void refresh();
    QString protocolText() const;
    QString nodeCountText() const;
    QString summaryText() const;

    const WindowInfo* m_info = nullptr;
    const model::ViewContext* m_context = nullptr;
    RunFiles& m_files;
    EnsembleChoice m_choice;
    EnsembleChoice m_running;  ///< The last runningChoice() that followMembership() has seen.
    std::optional<Switch> m_switch;
    std::optional<int> m_resizeTarget;
    QString m_fixedSizeReason;
    std::function<QString()> m_apacheReason;  ///< Empty unless offerApache() has been called.
    ui::SingleShotTimer m_applyTimer{this, &EnsembleControls::apply};

    QToolButton* m_protocol;
    QToolButton* m_count = nullptr;
    ui::SegmentedControl* m_nodeSwitch = nullptr;
    QPushButton* m_processes = nullptr;
    QPushButton* m_recording = nullptr;
};

}  // namespace qs::window
