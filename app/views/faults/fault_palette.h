// Tools that inject link, process, disk and clock faults. Each tool builds one command from its arguments and previews
// the command before submitting it. Buttons for preset partition shapes appear below the tools.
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
    ~FaultPalette() override;

    void selectTool(FaultTool tool);
    /// Enables or disables the selected tool and the shape buttons, based on the state at the displayed time.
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
    QComboBox* m_crashKind;     ///< Selects between a process crash and a power loss in the Crash tool.
    QComboBox* m_slowKind;      ///< Selects whether the Slow tool delays a link, stalls a link or slows down a replica.
    QLineEdit* m_time;          ///< The added delay or the stall duration for the Slow tool.
    QComboBox* m_distribution;  ///< The delay distribution for the Slow tool.
    QComboBox* m_disk;
    QSpinBox* m_factor;  ///< The factor by which the Disk tool slows down disk syncs.
    QComboBox* m_clock;
    QLineEdit* m_skew;  ///< The offset that the Clock tool adds to a node's wall clock.
    QSpinBox* m_perMille;
    QLabel* m_preview;
    QPushButton* m_apply;
    QList<QToolButton*> m_shapes;
};

}  // namespace qs::app
