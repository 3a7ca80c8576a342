// A page of the form for a new ensemble: rows in two columns, so that the dialog fits a small screen. Each field has a
// label, a name and a tool tip, and a change of a field is a change of the page.
#pragma once

#include <QWidget>
#include <array>
#include <initializer_list>

#include "app/workspaces/start/duration_box.h"
#include "engine/simulation/simulator/simulator_bounds.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QSpinBox;

namespace qs::app {

class FormPage : public QWidget {
    Q_OBJECT
public:
    enum Column { Left, Right };
    struct FieldSpec {
        QString label;
        QString name;  ///< object name
        QString tip = {};
    };
    /// A number that can be switched off. The switch stands in place of its label.
    struct OptionalNumber {
        QCheckBox* isOn;
        QSpinBox* number;
    };

    explicit FormPage(QWidget* parent = nullptr);

    // Each adds a row to the column, below those that it has.
    QSpinBox* addNumber(Column column, const FieldSpec& spec, const sim::Bounds<int>& range,
                        const QString& suffix = {});
    DurationBox* addDuration(Column column, const FieldSpec& spec, const sim::Bounds<VirtualTime>& range);
    /// `hint`: stands in the empty field. `button`: stands beside the field; null: none.
    QLineEdit* addLineEdit(Column column, const FieldSpec& spec, const QString& hint = {}, QWidget* button = nullptr);
    QCheckBox* addCheckBox(Column column, const FieldSpec& spec);
    /// `choices`: the words of each choice, and its data.
    QComboBox* addComboBox(Column column, const FieldSpec& spec,
                           std::initializer_list<std::pair<QString, int>> choices);
    /// `isOn`: the words of the switch.
    OptionalNumber addOptionalNumber(Column column, const FieldSpec& isOn, const FieldSpec& number,
                                     const sim::Bounds<int>& range);

signals:
    void changed();

private:
    QSpinBox* makeNumber(const FieldSpec& spec, const sim::Bounds<int>& range);
    QCheckBox* makeCheck(const FieldSpec& spec);
    void addRow(Column column, const FieldSpec& spec, QWidget* field);

    std::array<QFormLayout*, 2> m_columns;
};

}  // namespace qs::app
