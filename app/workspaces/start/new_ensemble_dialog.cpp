#include "app/workspaces/start/new_ensemble_dialog.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPlainTextEdit>
#include <QPushButton>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/code_snippet_box.h"
#include "app/workspaces/start/ensemble_form.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

constexpr int TextColumns = 56;

}  // namespace

NewEnsembleDialog::NewEnsembleDialog(const EnsembleOptions& initial, QWidget* parent)
    : QDialog(parent), m_form(new EnsembleForm(this)), m_problem(named(wrappingLabel(this), u"newProblem"_s)) {
    setWindowTitle(tr("New ensemble"));

    QDialogButtonBox* buttons = makeDialogButtons(this);
    const QPushButton* restore = buttons->addButton(QDialogButtonBox::RestoreDefaults);
    m_start = named(buttons->addButton(tr("&Start"), QDialogButtonBox::AcceptRole), u"newStart"_s);
    m_start->setDefault(true);
    auto* texts = new QFormLayout;
    m_scenario = addText(*texts, tr("Scenario line"), u"newScenarioLine"_s);
    m_command = addText(*texts, tr("Command"), u"newCommandLine"_s);
    m_command->setPlaceholderText(tr("use a scenario file that starts with the line above"));
    // The gaps are narrow because the dialog must fit a small screen.
    auto* column = vbox(this, {11, 6, 11, 6}, {{m_form, 1}, texts, m_problem, buttons});
    column->setSpacing(4);
    connect(m_form, &EnsembleForm::changed, this, &NewEnsembleDialog::refresh);
    connect(restore, &QPushButton::clicked, this, [this] {
        EnsembleOptions defaults;
        defaults.simulatorConfig.protocol = options().simulatorConfig.protocol;
        m_form->setOptions(defaults);
    });
    m_form->setOptions(initial);
    m_form->setFocus();
    refresh();
}

QPlainTextEdit* NewEnsembleDialog::addText(QFormLayout& form, const QString& label, const QString& name) {
    auto* text = named(new CodeSnippetBox(this), name);
    text->setMinimumWidth(TextColumns * text->fontMetrics().horizontalAdvance(u'x'));
    text->setAccessibleName(label);
    auto* row = hbox({{text, 1}, {text->makeCopyButton(tr("Copy: %1").arg(label)), 0, Qt::AlignTop}});
    form.addRow(label, row);
    return text;
}

EnsembleOptions NewEnsembleDialog::options() const {
    return m_form->readOptions().options;
}

void NewEnsembleDialog::refresh() {
    const auto [value, problem] = m_form->readOptions();
    const bool good = problem.isEmpty();
    m_start->setEnabled(good);
    m_problem->setText(problem);

    m_scenario->setPlainText(good ? scenarioEnsembleLine(value) : QString());
    m_command->setPlainText(good ? shellCommand(value).value_or(QString()) : QString());
}

}  // namespace qs::app

#include "moc_new_ensemble_dialog.cpp"
