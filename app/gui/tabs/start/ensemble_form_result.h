// The values read from a new ensemble form, with helpers that validate its fields. The first invalid field determines
// the error.
#pragma once

#include <QCoreApplication>
#include <QLineEdit>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/start/duration_spin_box.h"
#include "app/gui/tabs/start/ensemble_options.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::tabs {

struct EnsembleFormResult {
    Q_DECLARE_TR_FUNCTIONS(EnsembleFormResult)
public:
    EnsembleOptions options;
    QString error;  ///< Describes the first invalid field, or is empty if all fields are valid.

    void setError(const QString& message) {
        if (error.isEmpty()) error = message;
    }

    template <class T>
    void readNumber(const QLineEdit& field, const simulator::Bounds<T>& range, T& to) {
        bool isNumber = false;
        const quint64 number = field.text().trimmed().toULongLong(&isNumber);
        if (isNumber && number >= range.min && number <= range.max) {
            to = static_cast<T>(number);
            return;
        }

        setError(
            tr("%1: enter a whole number from %2 to %3.").arg(field.accessibleName()).arg(range.min).arg(range.max));
    }

    /// Leaves `to` unchanged if the field is empty. The field's placeholder text must be an example.
    template <class T>
    void readList(const QLineEdit& field, const QString& example, std::optional<T> (*parse)(std::string_view), T& to) {
        const QString text = field.text().simplified().remove(u' ');
        if (text.isEmpty()) return;

        const auto value = parse(text.toStdString());
        to = value.value_or(T{});
        if (!value) setError(tr("%1: enter a value such as %2.").arg(field.accessibleName(), example));
    }

    void readDuration(const DurationSpinBox& field, VirtualTime& to) {
        const auto time = field.value();
        to = time.value_or(to);
        if (time) return;

        const auto format = [](VirtualTime t) { return toQString(formatDuration(t)); };
        setError(tr("%1: enter a duration from %2 to %3, such as 10ms or 2s.")
                     .arg(field.accessibleName(), format(field.bounds().min), format(field.bounds().max)));
    }
};

}  // namespace qs::tabs
