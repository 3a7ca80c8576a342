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

FormPage::FormPage(QWidget* parent) : QWidget(parent), m_columns{new QFormLayout, new QFormLayout} {
    auto* columns = ui::hbox({{m_columns[Left], 1}, {m_columns[Right], 1}});
    columns->setSpacing(fontMetrics().height());
    ui::vbox(this, ui::NoMargins, {columns, ui::Stretch{1}});
    for (QFormLayout* column : m_columns)
        column->setVerticalSpacing(4);
}

void FormPage::addRow(Column column, const FieldSpec& spec, QWidget* field) {
    applySpec(*field, spec);
    m_columns[column]->addRow(spec.label, field);
    m_specs[column] << spec;
}

QSpinBox* FormPage::makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range) {
    auto* box = new QSpinBox(this);
    box->setRange(range.min, range.max);
    applySpec(*box, spec);
    connect(box, &QSpinBox::valueChanged, this, &FormPage::changed);
    return box;
}

QSpinBox* FormPage::addNumberField(Column column, const FieldSpec& spec, const simulator::Bounds<int>& range,
                                   const QString& suffix) {
    QSpinBox* box = makeNumber(spec, range);
    box->setSuffix(suffix);
    addRow(column, spec, box);
    return box;
}

DurationSpinBox* FormPage::addDurationField(Column column, const FieldSpec& spec,
                                            const simulator::Bounds<VirtualTime>& range) {
    auto* box = new DurationSpinBox(range, this);
    connect(box, &DurationSpinBox::valueChanged, this, &FormPage::changed);
    addRow(column, spec, box);
    return box;
}

QLineEdit* FormPage::addLineEdit(Column column, const FieldSpec& spec, const QString& hint, QWidget* button) {
    auto* line = new QLineEdit(this);
    line->setPlaceholderText(hint);
    applySpec(*line, spec);
    connect(line, &QLineEdit::textChanged, this, &FormPage::changed);

    QHBoxLayout* row = ui::hbox({{line, 1}});
    if (button) row->addWidget(button);
    auto* label = new ui::Label(spec.label, this);
    label->setBuddy(line);

    m_columns[column]->addRow(label, row);
    m_specs[column] << spec;
    return line;
}

QCheckBox* FormPage::makeCheck(const FieldSpec& spec) {
    auto* box = new QCheckBox(spec.label, this);
    applySpec(*box, spec);
    connect(box, &QCheckBox::toggled, this, &FormPage::changed);
    return box;
}

QCheckBox* FormPage::addCheckBox(Column column, const FieldSpec& spec) {
    QCheckBox* box = makeCheck(spec);
    m_columns[column]->addRow(box);
    m_specs[column] << spec;
    return box;
}

QComboBox* FormPage::addComboBox(Column column, const FieldSpec& spec,
                                 std::initializer_list<std::pair<QString, int>> choices) {
    auto* box = new QComboBox(this);
    for (const auto& [text, value] : choices)
        box->addItem(text, value);
    connect(box, &QComboBox::currentIndexChanged, this, &FormPage::changed);
    addRow(column, spec, box);
    return box;
}

FormPage::OptionalNumberField FormPage::addOptionalNumberField(Column column, const FieldSpec& isOn,
                                                               const FieldSpec& number,
                                                               const simulator::Bounds<int>& range) {
    QCheckBox* box = makeCheck(isOn);
    QSpinBox* field = makeNumber(number, range);
    field->setEnabled(false);
    connect(box, &QCheckBox::toggled, field, &QWidget::setEnabled);

    box->setMinimumHeight(field->sizeHint().height());
    m_columns[column]->addRow(box, field);
    m_specs[column] << isOn;
    return {box, field};
}

void FormPage::showFieldsOf(const ProtocolTraits& protocol) {
    for (const Column column : {Left, Right}) {
        int row = 0;
        for (const FieldSpec& spec : m_specs[column])
            m_columns[column]->setRowVisible(row++, !spec.isSupported || spec.isSupported(protocol));
    }
}

}  // namespace qs::tabs

#include "moc_form_page.cpp"
