// The dialog for a new simulated ensemble. It also shows the settings as a scenario line and as a shell command, for
// copying.
#pragma once

#include <QDialog>

#include "app/gui/tabs/start/ensemble_options.h"

class QFormLayout;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace qs::tabs {

class EnsembleForm;

class NewEnsembleDialog : public QDialog {
    Q_OBJECT
public:
    explicit NewEnsembleDialog(const EnsembleOptions& initial, QWidget* parent = nullptr);

    /// Valid only after the dialog was accepted.
    EnsembleOptions options() const;

private:
    QPlainTextEdit* addText(QFormLayout& form, const QString& label, const QString& name);

    void refresh();

    EnsembleForm* m_form;
    QPlainTextEdit* m_scenario;
    QPlainTextEdit* m_command;
    QLabel* m_problem;
    QPushButton* m_start;
};

}  // namespace qs::tabs
