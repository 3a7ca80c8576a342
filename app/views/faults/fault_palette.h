// Tools that inject faults into links, replicas, disks and clocks. Each tool builds one command from its arguments and
// shows the command before it is given. Below the tools are shapes that the network can be cut into.
#pragma once

#include <QWidget>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/icons.h"

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QFormLayout;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace qs::app {

enum class FaultTool { Cut, Crash, Freeze, Slow, Disk, Clock };

class FaultPalette : public QWidget {
    Q_OBJECT
public:
    FaultPalette(const TraceIndex& index, const ViewState& view, CommandSink& sink, QWidget* parent = nullptr);

    void selectTool(FaultTool tool);
    /// Enables the fault and the shapes that are possible at the shown moment.
    void refreshNow();

private:
    QWidget* makeTools();
    QToolButton* addTool(FaultTool tool, Icon icon, const QString& name, const QString& toolTipText);
    QComboBox* makeNodeComboBox(const QString& name, const QString& accessible, const QString& first);
    QComboBox* makeComboBox(const QString& name, const QString& accessible,
                            std::initializer_list<std::pair<QString, const char*>> choices);
    void makeForm();
    QGridLayout* makeShapeButtons();
    void updateVisibleRows();
    void refresh();
    void refreshShapes();
    void syncSelection();
    void apply();
    std::string commandLine() const;

    const TraceIndex& m_index;
    const ViewState& m_view;
    CommandSink& m_sink;
    FaultTool m_tool = FaultTool::Cut;
    QButtonGroup* m_tools;
    QFormLayout* m_form;
    QComboBox* m_nodes;
    QComboBox* m_from;
    QComboBox* m_to;
    QCheckBox* m_bothWays;
    QComboBox* m_crashKind;     ///< Hammer: the way in which the replica ends
    QComboBox* m_slowKind;      ///< Snail: the thing that takes longer, a link or a replica
    QLineEdit* m_time;          ///< Snail: the extra time; for a clog, the time in which nothing arrives
    QComboBox* m_distribution;  ///< Snail: spread of a delay
    QComboBox* m_disk;
    QSpinBox* m_factor;  ///< Disk: factor by which a slow sync takes longer
    QComboBox* m_clock;
    QLineEdit* m_skew;  ///< Clock: time by which the wall clock is ahead
    QSpinBox* m_perMille;
    QLabel* m_preview;
    QPushButton* m_apply;
    QList<QToolButton*> m_shapes;
};

}  // namespace qs::app
