#include "app/gui/tabs/start/form_page.h"

#include <QCheckBox>
#include <QFormLayout>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::tabs {

namespace {

constexpr int SettingLabelWidth = 220;

void applySpec(QWidget& field, const FormPage::FieldSpec& spec) {
    field.setObjectName(spec.objectName);
    field.setToolTip(spec.toolTip);
    field.setAccessibleName(QString(spec.label).remove(u'&'));
}

}  // namespace

FormPage::FormPage(QWidget* parent) : QTabWidget(parent) {
    setDocumentMode(true);
    for (const QString& title : {tr("Nodes"), tr("Timing"), tr("Protocol"), tr("Run", "a group of settings")}) {
        auto* page = new QWidget;
        QFormLayout* form = m_forms.at(static_cast<std::size_t>(addTab(page, title))) = new QFormLayout(page);
        form->setContentsMargins(0, 6, 0, 0);
        form->setVerticalSpacing(2);
    }
}

void FormPage::addRow(Group group, const FieldSpec& spec, QWidget* field, const Binding& binding) {
    applySpec(*field, spec);
    m_forms[group]->addRow(spec.label, field);
    m_rows[group] << Row{spec, binding};
}

QSpinBox* FormPage::makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range) {
    auto* box = new QSpinBox(this);
    box->setRange(range.min, range.max);
    applySpec(*box, spec);
    connect(box, &QSpinBox::valueChanged, this, &FormPage::changed);
    return box;
}

void FormPage::addDurationField(Group group, const FieldSpec& spec, const simulator::Bounds<VirtualTime>& range,
                                VirtualTime& setting) {
    auto* box = new DurationSpinBox(range, this);
    connect(box, &DurationSpinBox::valueChanged, this, &FormPage::changed);
    addRow(
        group, spec, box,
        {[box, &setting] { box->setValue(setting); }, [this, box, &setting] { m_draft.readDuration(*box, setting); }});
}

void FormPage::addLineEdit(Group group, const FieldSpec& spec, QLineEdit* line, QWidget* button,
                           const Binding& binding) {
    applySpec(*line, spec);
    connect(line, &QLineEdit::textChanged, this, &FormPage::changed);

    QHBoxLayout* row = ui::hbox({{line, 1}});
    if (button) row->addWidget(button);
    auto* label = new ui::Label(spec.label, this);
    label->setBuddy(line);

    m_forms[group]->addRow(label, row);
    m_rows[group] << Row{spec, binding};
}

QCheckBox* FormPage::makeCheck(const FieldSpec& spec) {
    auto* box = new QCheckBox(spec.label, this);
    applySpec(*box, spec);
    connect(box, &QCheckBox::toggled, this, &FormPage::changed);
    return box;
}

QCheckBox* FormPage::addCheckBox(Group group, const FieldSpec& spec, bool& setting) {
    QCheckBox* box = makeCheck(spec);
    m_forms[group]->addRow(box);
    m_rows[group] << Row{
        spec, {[box, &setting] { box->setChecked(setting); }, [box, &setting] { setting = box->isChecked(); }}};
    return box;
}

void FormPage::addOptionalNumberField(Group group, const FieldSpec& check, const FieldSpec& number,
                                      const simulator::Bounds<int>& range, bool& isOn, int& setting) {
    QCheckBox* box = makeCheck(check);
    QSpinBox* field = makeNumber(number, range);
    field->setEnabled(false);
    connect(box, &QCheckBox::toggled, field, &QWidget::setEnabled);

    const auto display = [box, field, &isOn, &setting] {
        box->setChecked(isOn);
        field->setValue(setting);
    };
    const auto store = [box, field, &isOn, &setting] {
        isOn = box->isChecked();
        setting = field->value();
    };

    box->setMinimumHeight(field->sizeHint().height());
    m_forms[group]->addRow(box, field);
    m_rows[group] << Row{check, {display, store}};
}

void FormPage::showFieldsOf(const ProtocolTraits& protocol) {
    for (const Group group : {NodeGroup, TimingGroup, ProtocolGroup, RunGroup}) {
        for (int index = 0; const Row& row : m_rows[group]) {
            // The fields of all groups line up.
            const QLayoutItem* label = m_forms[group]->itemAt(index, QFormLayout::LabelRole);
            if (label) label->widget()->setMinimumWidth(ui::scaled(SettingLabelWidth));
            m_forms[group]->setRowVisible(index++, row.appliesTo(protocol));
        }
    }
}

void FormPage::load(const EnsembleOptions& options) {
    QSignalBlocker blocker(this);  // A receiver of changed() would call read(), which resets the draft.
    m_draft.options = options;
    for (const QList<Row>& rows : m_rows)
        for (const Row& row : rows)
            row.binding.load();

    blocker.unblock();
    emit changed();
}

EnsembleFormResult FormPage::read(const ProtocolTraits& protocol) {
    m_draft = EnsembleFormResult();
    for (const QList<Row>& rows : m_rows)
        for (const Row& row : rows)
            if (row.appliesTo(protocol)) row.binding.store();
    return m_draft;
}

}  // namespace qs::tabs

#include "moc_form_page.cpp"
