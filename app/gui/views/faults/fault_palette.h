// Tools that inject link, process, disk and clock faults. Each tool builds one command from its arguments and previews
// the command before submitting it.
#pragma once

#include <QWidget>

#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"

class QButtonGroup;
class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace qs::views {

class FaultPalette : public QWidget {
    Q_OBJECT
public:
    FaultPalette(const model::TraceIndex& index, const model::ViewState& view, model::CommandSink& sink,
                 QWidget* parent = nullptr);
    ~FaultPalette() override;

    void selectTool(FaultCategory tool);
    /// Enables or disables the selected tool, based on the state at the displayed time.
    void refreshNow();

private:
    /// A command that a tool offers: `KEYWORD TARGET [WORD] [ARGUMENT]`.
    struct Choice {
        QString label;
        FaultCategory tool{};
        std::string_view keyword;
        std::string_view word = {};
        const FaultType* type = nullptr;  ///< Null if the command applies to nodes and has no argument.
    };

    static std::vector<Choice> makeChoices();
    QWidget* makeTools();
    QToolButton* addTool(FaultCategory tool, const QString& name, const QString& toolTipText);
    QComboBox* makeNodeComboBox(const QString& name, const QString& accessible, const QString& initial);
    /// Adds a list of the tool's commands to the form.
    void addChoices(FaultCategory tool, const QString& name, const QString& label, const QString& accessibleName);
    /// Adds an editor for the fault's argument to the form, unless it shares one with another fault.
    void addEditor(const FaultType& type);
    void addRow(const QString& label, QWidget* field);
    const Choice& currentChoice() const;
    void makeForm();
    void updateVisibleRows();
    void refresh();
    void syncSelection();
    void apply();
    void removeUnsupportedChoices();
    std::string commandLine(const Choice& choice) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_view;
    model::CommandSink& m_sink;
    FaultCategory m_tool = FaultCategory::Cut;
    bool m_hasCheckedSupport = false;
    QButtonGroup* m_tools;
    QFormLayout* m_form;
    QComboBox* m_nodes;
    QComboBox* m_from;
    QComboBox* m_to;
    QCheckBox* m_bothWays;
    QComboBox* m_distribution;
    const std::vector<Choice> m_choices = makeChoices();
    std::map<FaultCategory, QComboBox*> m_choiceLists;  ///< The item data are indices into m_choices.
    /// The editors of the arguments, by FaultParameter::label. Each is a QLineEdit or a QSpinBox.
    std::map<std::string_view, QWidget*> m_editors;
    QLabel* m_preview;
    QPushButton* m_apply;
};

}  // namespace qs::views
