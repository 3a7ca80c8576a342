#include "app/gui/tabs/start/form_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QSpinBox>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"

namespace qs::tabs {

namespace {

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
        form->setContentsMargins(0, 10, 0, 0);
        form->setVerticalSpacing(4);
    }
}

void FormPage::addRow(Group group, const FieldSpec& spec, QWidget* field) {
    applySpec(*field, spec);
    m_forms[group]->addRow(spec.label, field);
    m_specs[group] << spec;
}

QSpinBox* FormPage::makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range) {
    auto* box = new QSpinBox(this);
    box->setRange(range.min, range.max);
    applySpec(*box, spec);
    connect(box, &QSpinBox::valueChanged, this, &FormPage::changed);
    return box;
}

QSpinBox* FormPage::addNumberField(Group group, const FieldSpec& spec, const simulator::Bounds<int>& range,
                                   const QString& suffix) {
    QSpinBox* box = makeNumber(spec, range);
    box->setSuffix(suffix);
    addRow(group, spec, box);
    return box;
}

DurationSpinBox* FormPage::addDurationField(Group group, const FieldSpec& spec,
                                            const simulator::Bounds<VirtualTime>& range) {
    auto* box = new DurationSpinBox(range, this);
    connect(box, &DurationSpinBox::valueChanged, this, &FormPage::changed);
    addRow(group, spec, box);
    return box;
}

QLineEdit* FormPage::addLineEdit(Group group, const FieldSpec& spec, const QString& hint, QWidget* button) {
    auto* line = new QLineEdit(this);
    line->setPlaceholderText(hint);
    applySpec(*line, spec);
    connect(line, &QLineEdit::textChanged, this, &FormPage::changed);

    QHBoxLayout* row = ui::hbox({{line, 1}});
    if (button) row->addWidget(button);
    auto* label = new ui::Label(spec.label, this);
    label->setBuddy(line);

    m_forms[group]->addRow(label, row);
    m_specs[group] << spec;
    return line;
}

QCheckBox* FormPage::makeCheck(const FieldSpec& spec) {
    auto* box = new QCheckBox(spec.label, this);
    applySpec(*box, spec);
    connect(box, &QCheckBox::toggled, this, &FormPage::changed);
    return box;
}

QCheckBox* FormPage::addCheckBox(Group group, const FieldSpec& spec) {
    QCheckBox* box = makeCheck(spec);
    m_forms[group]->addRow(box);
    m_specs[group] << spec;
    return box;
}

QComboBox* FormPage::addComboBox(Group group, const FieldSpec& spec,
                                 std::initializer_list<std::pair<QString, int>> choices) {
    auto* box = new QComboBox(this);
    for (const auto& [text, value] : choices)
        box->addItem(text, value);
    connect(box, &QComboBox::currentIndexChanged, this, &FormPage::changed);
    addRow(group, spec, box);
    return box;
}

FormPage::OptionalNumberField FormPage::addOptionalNumberField(Group group, const FieldSpec& isOn,
                                                               const FieldSpec& number,
                                                               const simulator::Bounds<int>& range) {
    QCheckBox* box = makeCheck(isOn);
    QSpinBox* field = makeNumber(number, range);
    field->setEnabled(false);
    connect(box, &QCheckBox::toggled, field, &QWidget::setEnabled);

    box->setMinimumHeight(field->sizeHint().height());
    m_forms[group]->addRow(box, field);
    m_specs[group] << isOn;
    return {box, field};
}

void FormPage::showFieldsOf(const ProtocolTraits& protocol) {
    for (const Group group : {NodeGroup, TimingGroup, ProtocolGroup, RunGroup}) {
        int row = 0;
        for (const FieldSpec& spec : m_specs[group])
            m_forms[group]->setRowVisible(row++, !spec.isSupported || spec.isSupported(protocol));
    }
}

}  // namespace qs::tabs

#include "moc_form_page.cpp"
