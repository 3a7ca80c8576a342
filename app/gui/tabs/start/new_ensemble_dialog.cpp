#include "app/gui/tabs/start/new_ensemble_dialog.h"

#include <QPushButton>

#include "app/gui/tabs/start/ensemble_form.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

NewEnsembleDialog::NewEnsembleDialog(const EnsembleOptions& initial, QWidget* parent)
    : FormDialog(tr("New ensemble"), {}, parent), m_start(addAcceptButton(u"newStart"_s, tr("&Start"))) {
    const QPushButton* restore =
        ui::named(m_buttons->addButton(tr("Restore defaults"), QDialogButtonBox::ResetRole), u"newDefaults"_s);

    auto* texts = new QFormLayout;
    m_settings = new EnsembleForm(texts, this);
    const auto addText = [texts](const QString& label, const QString& name) {
        auto* field = new ui::CopyField(name, label, ui::CopyField::Mode::Wrapped);
        texts->addRow(label, field);
        return field;
    };
    m_scenario = addText(tr("Scenario line"), u"newScenarioLine"_s);
    m_command = addText(tr("Command"), u"newCommandLine"_s);
    m_form->addRow(m_settings);

    connect(m_settings, &EnsembleForm::changed, this, &NewEnsembleDialog::refresh);
    connect(restore, &QPushButton::clicked, this, [this] {
        EnsembleOptions defaults;
        defaults.simulatorConfig.protocol = options().simulatorConfig.protocol;
        m_settings->setOptions(defaults);
    });

    m_settings->setOptions(initial);
    m_settings->setFocus();
    refresh();
}

EnsembleOptions NewEnsembleDialog::options() const {
    return m_settings->readOptions().options;
}

void NewEnsembleDialog::refresh() {
    const auto [value, problem] = m_settings->readOptions();
    const bool isValid = problem.isEmpty();
    m_start->setEnabled(isValid);
    setError(problem);

    m_scenario->setText(isValid ? scenarioEnsembleLine(value) : QString());
    m_command->setText(isValid ? commandLineOf(value).value_or(QString()) : QString(),
                       tr("use a scenario file that starts with the line above"));
}

}  // namespace qs::tabs

#include "moc_new_ensemble_dialog.cpp"
