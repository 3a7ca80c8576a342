#include "app/workspaces/start/form_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QSpinBox>

#include "app/ui/widgets/builders.h"
#include "app/ui/widgets/label.h"

namespace qs::app {

namespace {

void name(QWidget& field, const FormPage::Words& words) {
    field.setObjectName(words.name);
    field.setToolTip(words.tip);
    field.setAccessibleName(QString(words.label).remove(u'&'));
}

}  // namespace

FormPage::FormPage(QWidget* parent) : QWidget(parent), m_columns{new QFormLayout, new QFormLayout} {
    auto* columns = hbox({{m_columns[Left], 1}, {m_columns[Right], 1}});
    columns->setSpacing(fontMetrics().height());
    vbox(this, {11, 8, 11, 0}, {columns, Spacer{1}});
    for (QFormLayout* column : m_columns)
        column->setVerticalSpacing(4);
}

void FormPage::addRow(Column column, const Words& words, QWidget* field) {
    name(*field, words);
    m_columns[column]->addRow(words.label, field);
}

QSpinBox* FormPage::makeNumber(const Words& words, const sim::Bounds<int>& may) {
    auto* box = new QSpinBox(this);
    box->setRange(may.least, may.most);
    name(*box, words);
    connect(box, &QSpinBox::valueChanged, this, &FormPage::changed);
    return box;
}

QSpinBox* FormPage::addNumber(Column column, const Words& words, const sim::Bounds<int>& may, const QString& suffix) {
    QSpinBox* box = makeNumber(words, may);
    box->setSuffix(suffix);
    addRow(column, words, box);
    return box;
}

DurationBox* FormPage::addDuration(Column column, const Words& words, const sim::Bounds<VirtualTime>& may) {
    auto* box = new DurationBox(may, this);
    connect(box, &DurationBox::changed, this, &FormPage::changed);
    addRow(column, words, box);
    return box;
}

QLineEdit* FormPage::addLine(Column column, const Words& words, const QString& hint, QWidget* button) {
    auto* line = new QLineEdit(this);
    line->setPlaceholderText(hint);
    name(*line, words);
    connect(line, &QLineEdit::textChanged, this, &FormPage::changed);
    auto* row = new QHBoxLayout;
    row->addWidget(line, 1);
    if (button) row->addWidget(button);
    auto* label = new Label(words.label, this);
    label->setBuddy(line);
    m_columns[column]->addRow(label, row);
    return line;
}

QCheckBox* FormPage::makeCheck(const Words& words) {
    auto* box = new QCheckBox(words.label, this);
    name(*box, words);
    connect(box, &QCheckBox::toggled, this, &FormPage::changed);
    return box;
}

QCheckBox* FormPage::addCheck(Column column, const Words& words) {
    QCheckBox* box = makeCheck(words);
    m_columns[column]->addRow(box);
    return box;
}

QComboBox* FormPage::addChoice(Column column, const Words& words,
                               std::initializer_list<std::pair<QString, int>> choices) {
    auto* box = new QComboBox(this);
    for (const auto& [text, value] : choices)
        box->addItem(text, value);
    connect(box, &QComboBox::currentIndexChanged, this, &FormPage::changed);
    addRow(column, words, box);
    return box;
}

FormPage::SwitchedNumber FormPage::addSwitchedNumber(Column column, const Words& isOn, const Words& number,
                                                     const sim::Bounds<int>& may) {
    QCheckBox* box = makeCheck(isOn);
    QSpinBox* field = makeNumber(number, may);
    field->setEnabled(false);
    connect(box, &QCheckBox::toggled, field, &QWidget::setEnabled);
    box->setMinimumHeight(field->sizeHint().height());
    m_columns[column]->addRow(box, field);
    return {box, field};
}

}  // namespace qs::app

#include "moc_form_page.cpp"
