#include "app/gui/tabs/start/duration_spin_box.h"

#include <QLineEdit>
#include <QStyleOptionSpinBox>
#include <algorithm>

#include "app/common/strings/to_qstring.h"

namespace qs::tabs {

VirtualTime nextDurationStep(VirtualTime from, bool up) {
    std::int64_t last = 0;
    for (std::int64_t decade = 1;; decade *= 10) {
        for (const std::int64_t digit : {1, 2, 5}) {
            const std::int64_t here = digit * decade;
            if (up && here > from.us) return VirtualTime{here};
            if (!up && here >= from.us) return VirtualTime{last};
            last = here;
        }
    }
}

DurationSpinBox::DurationSpinBox(const simulator::Bounds<VirtualTime>& range, QWidget* parent)
    : QAbstractSpinBox(parent), m_range(range) {
    connect(lineEdit(), &QLineEdit::textChanged, this, &DurationSpinBox::valueChanged);
}

std::optional<VirtualTime> DurationSpinBox::value() const {
    const auto read = parseDuration(text().trimmed().toStdString());
    return read && m_range.contains(*read) ? read : std::nullopt;
}

void DurationSpinBox::setValue(VirtualTime value) {
    lineEdit()->setText(toQString(formatDuration(value)));
}

void DurationSpinBox::stepBy(int steps) {
    auto duration = value();
    if (!duration) return;

    for (int i = 0; i < std::abs(steps); ++i)
        duration = std::clamp(nextDurationStep(*duration, steps > 0), m_range.min, m_range.max);
    setValue(*duration);
    selectAll();
}

QAbstractSpinBox::StepEnabled DurationSpinBox::stepEnabled() const {
    const auto duration = value();
    StepEnabled out = StepNone;
    if (duration && *duration < m_range.max) out |= StepUpEnabled;
    if (duration && *duration > m_range.min) out |= StepDownEnabled;
    return out;
}

QSize DurationSpinBox::sizeHint() const {
    QStyleOptionSpinBox option;
    initStyleOption(&option);
    const int width = fontMetrics().horizontalAdvance(QStringLiteral("1234567 ms"));
    const QSize content(width, lineEdit()->sizeHint().height());
    return style()->sizeFromContents(QStyle::CT_SpinBox, &option, content, this);
}

}  // namespace qs::tabs

#include "moc_duration_spin_box.cpp"
