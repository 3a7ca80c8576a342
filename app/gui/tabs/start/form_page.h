// The optional settings of the new ensemble form, with a tab for each group. Each field has a label, an object name and
// a tooltip. Editing any field emits changed().
#pragma once

#include <QTabWidget>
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

class FormPage : public QTabWidget {
    Q_OBJECT
public:
    enum Group { NodeGroup, TimingGroup, ProtocolGroup, RunGroup, GroupCount };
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

    // Each of these functions appends a row to the given group.
    QSpinBox* addNumberField(Group group, const FieldSpec& spec, const simulator::Bounds<int>& range,
                             const QString& suffix = {});
    DurationSpinBox* addDurationField(Group group, const FieldSpec& spec,
                                      const simulator::Bounds<VirtualTime>& range);
    /// `hint` is the placeholder text. `button`, if not null, is placed next to the field.
    QLineEdit* addLineEdit(Group group, const FieldSpec& spec, const QString& hint = {}, QWidget* button = nullptr);
    QCheckBox* addCheckBox(Group group, const FieldSpec& spec);
    /// `choices` holds the text and data of each item.
    QComboBox* addComboBox(Group group, const FieldSpec& spec,
                           std::initializer_list<std::pair<QString, int>> choices);
    /// Adds a check box, described by `isOn`, that enables a number field, described by `number`.
    OptionalNumberField addOptionalNumberField(Group group, const FieldSpec& isOn, const FieldSpec& number,
                                               const simulator::Bounds<int>& range);

    /// Shows only the fields that the protocol supports.
    void showFieldsOf(const ProtocolTraits& protocol);

signals:
    void changed();

private:
    QSpinBox* makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range);
    QCheckBox* makeCheck(const FieldSpec& spec);
    void addRow(Group group, const FieldSpec& spec, QWidget* field);

    std::array<QFormLayout*, GroupCount> m_forms;
    std::array<QList<FieldSpec>, GroupCount> m_specs;  ///< One for each row of each group.
};

}  // namespace qs::tabs
