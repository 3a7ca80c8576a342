// The dialog for a new simulated ensemble. It also shows the settings as a scenario line and as a shell command, for
// copying.
#pragma once

#include "app/gui/tabs/start/ensemble_options.h"
#include "app/gui/ui/widgets/code_snippet_box.h"
#include "app/gui/ui/widgets/form_dialog.h"

namespace qs::tabs {

class EnsembleForm;

class NewEnsembleDialog : public ui::FormDialog {
    Q_OBJECT
public:
    explicit NewEnsembleDialog(const EnsembleOptions& initial, QWidget* parent = nullptr);

    /// Valid only after the dialog was accepted.
    EnsembleOptions options() const;

private:
    void refresh();

    EnsembleForm* m_settings;
    ui::CopyField* m_scenario;
    ui::CopyField* m_command;
    QPushButton* m_start;
};

}  // namespace qs::tabs
