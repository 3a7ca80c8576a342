// The dialog for a new simulated ensemble. It also shows the settings as a scenario line and as a shell command, for
// copying.
#pragma once

#include <QDialog>

#include "app/workspaces/start/ensemble_options.h"

class QFormLayout;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;

namespace qs::app {

class EnsembleForm;

class NewEnsembleDialog : public QDialog {
    Q_OBJECT
public:
    explicit NewEnsembleDialog(const EnsembleOptions& initial, QWidget* parent = nullptr);

    /// Sets whether the current run has unsaved changes. If so, the dialog warns that they will be lost and offers to
    /// save the run.
    void setHasUnsavedChanges(bool unsaved);
    /// Valid only after the dialog was accepted.
    EnsembleOptions options() const;

signals:
    void saveRequested();

private:
    QPlainTextEdit* addText(QFormLayout& form, const QString& label, const QString& name);
    QWidget* makeWarning();
    void refresh();

    EnsembleForm* m_form;
    QPlainTextEdit* m_scenario;
    QPlainTextEdit* m_command;
    QLabel* m_problem;
    QWidget* m_warning;
    /// Shows the validation error (m_problem) or, if the settings are valid and the run is unsaved, a warning
    /// (m_warning).
    QStackedWidget* m_footer;
    bool m_unsaved = false;
    QPushButton* m_start;
};

}  // namespace qs::app
