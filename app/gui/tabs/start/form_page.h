// The optional settings of the new ensemble form, with a tab for each group. Each field has a label, an object name and
// a tooltip, and is bound to the variable that it edits. Editing any field emits changed().
#pragma once

#include <QComboBox>
#include <QSpinBox>
#include <QTabWidget>
#include <array>
#include <functional>

#include "app/gui/tabs/start/ensemble_form_result.h"
#include "engine/base/protocol.h"

class QCheckBox;
class QFormLayout;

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

    explicit FormPage(QWidget* parent = nullptr);

    /// Returns the options that fields can be bound to. load() and read() overwrite their values.
    EnsembleOptions& draft() { return m_draft.options; }

    // Each of these functions appends a row to the given group, and binds the row to `setting`.
    template <class T>
    QSpinBox* addNumberField(Group group, const FieldSpec& spec, const simulator::Bounds<int>& range, T& setting) {
        QSpinBox* box = makeNumber(spec, range);
        addRow(group, spec, box,
               {[box, &setting] { box->setValue(static_cast<int>(setting)); },
                [box, &setting] { setting = static_cast<T>(box->value()); }});
        return box;
    }

    /// Adds a field for a number that can be too large for a spin box. `button` is placed next to the field.
    template <class T>
    QLineEdit* addLargeNumberField(Group group, const FieldSpec& spec, const simulator::Bounds<T>& range, T& setting,
                                   QWidget* button = nullptr) {
        auto* line = new QLineEdit(this);
        addLineEdit(group, spec, line, button,
                    {[line, &setting] { line->setText(QString::number(setting)); },
                     [this, line, range, &setting] { m_draft.readNumber(*line, range, setting); }});
        return line;
    }

    /// Adds a field for a list in the syntax of scenario files. The placeholder and errors show `example`.
    template <class T>
    void addListField(Group group, const FieldSpec& spec, const QString& example, auto parse, auto format, T& setting) {
        auto* line = new QLineEdit(this);
        line->setPlaceholderText(tr("For example, %1").arg(example));
        addLineEdit(group, spec, line, nullptr,
                    {[line, format, &setting] { line->setText(toQString(format(setting))); },
                     [this, line, example, parse, &setting] { m_draft.readList(*line, example, parse, setting); }});
    }

    /// `choices` holds the text and value of each item.
    template <class T>
    void addComboBox(Group group, const FieldSpec& spec,
                     std::initializer_list<std::pair<QString, std::type_identity_t<T>>> choices, T& setting) {
        auto* box = new QComboBox(this);
        for (const auto& [text, value] : choices)
            box->addItem(text, static_cast<int>(value));
        connect(box, &QComboBox::currentIndexChanged, this, &FormPage::changed);
        addRow(group, spec, box,
               {[box, &setting] { box->setCurrentIndex(box->findData(static_cast<int>(setting))); },
                [box, &setting] { setting = static_cast<T>(box->currentData().toInt()); }});
    }

    void addDurationField(Group group, const FieldSpec& spec, const simulator::Bounds<VirtualTime>& range,
                          VirtualTime& setting);
    QCheckBox* addCheckBox(Group group, const FieldSpec& spec, bool& setting);
    /// Adds a check box, described by `check`, that enables a number field, described by `number`.
    void addOptionalNumberField(Group group, const FieldSpec& check, const FieldSpec& number,
                                const simulator::Bounds<int>& range, bool& isOn, int& setting);

    /// Shows only the fields that the protocol supports.
    void showFieldsOf(const ProtocolTraits& protocol);
    /// Copies `options` to draft(), and then all settings to their fields.
    void load(const EnsembleOptions& options);
    /// Resets draft(), copies the fields that the protocol supports to their settings, and returns the outcome.
    EnsembleFormResult read(const ProtocolTraits& protocol);

signals:
    void changed();

private:
    struct Binding {
        std::function<void()> load;   ///< Copies the setting to the field.
        std::function<void()> store;  ///< Copies the field to the setting, or sets the error of m_draft.
    };
    struct Row {
        FieldSpec spec;
        Binding binding;

        bool appliesTo(const ProtocolTraits& protocol) const { return !spec.isSupported || spec.isSupported(protocol); }
    };

    QSpinBox* makeNumber(const FieldSpec& spec, const simulator::Bounds<int>& range);
    QCheckBox* makeCheck(const FieldSpec& spec);
    void addRow(Group group, const FieldSpec& spec, QWidget* field, const Binding& binding);
    void addLineEdit(Group group, const FieldSpec& spec, QLineEdit* line, QWidget* button, const Binding& binding);

    std::array<QFormLayout*, GroupCount> m_forms;
    std::array<QList<Row>, GroupCount> m_rows;
    EnsembleFormResult m_draft;
};

}  // namespace qs::tabs
