// The optional settings of the new ensemble form. It uses two columns so that the dialog fits on a small screen. Each
// field has a label, an object name and a tooltip. Editing any field emits changed().
#pragma once

#include <QWidget>
#include <array>
#include <functional>
#include <initializer_list>

#include "app/gui/tabs/start/duration_spin_box.h"
#include "engine/base/protocol.h"
#include "engine/simulation/simulator/simulator_bounds.h"

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QSpinBox;

namespace qs::tabs {

class FormPage : public QWidget {
    Q_OBJECT
public:
    enum Column { Left, Right };
    struct FieldSpec {
        QString label;
        QString objectName;  ///< The widget's QObject::objectName().
        QString toolTip = {};
        /// Selects the protocols that have the setting. If it is empty, all protocols do.
        std::function<bool(const ProtocolTraits&)> isSupported = {};
    };
    /// A field for an optional number. A check box replaces the field's label and enables the number.
    struct OptionalNumberField {
        QCheckBox* checkBox;
        QSpinBox* spinBox;
    };

    explicit FormPage(QWidget* parent = nullptr);

    // Each of these functions appends a row to the given column.
    QSpinBox* addNumberField(Column column, const FieldSpec& spec, const simulator::Bounds<int>& range,
                             const QString& suffix = {});
    DurationSpinBox* addDurationField(Column column, const FieldSpec& spec,
                                      const simulator::Bounds<VirtualTime>& range);
    /// `hint` is the placeholder text. `button`, if not null, is placed next to the field.
    QLineEdit* addLineEdit(Column column, const FieldSpec& spec, const QString& hint = {}, QWidget* button = nullptr);
    QCheckBox* addCheckBox(Column column, const FieldSpec& spec);
    /// `choices` holds the text and data of each item.
    QComboBox* addComboBox(Column column, const FieldSpec& spec,
                           std::initializer_list<std::pair<QString, int>> choices);
    /// Adds a check box, described by `isOn`, that enables a number field, described by `number`.
    OptionalNumberField addOptionalNumberField(Column column, const FieldSpec& isOn, const FieldSpec& number,
                                               const simulator::Bounds<int>& range);

    /// Shows only the fields that the protocol supports.
    void showFieldsOf(const ProtocolTraits& protocol);

signals:
    void changed();

private:
    QSpinBox* makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range);
    QCheckBox* makeCheck(const FieldSpec& spec);
    void addRow(Column column, const FieldSpec& spec, QWidget* field);

    std::array<QFormLayout*, 2> m_columns;
    std::array<QList<FieldSpec>, 2> m_specs;  ///< One for each row of each column.
};

}  // namespace qs::tabs
