// A spin box for durations in scenario file syntax ("10ms", "2s"). It steps through the series 1, 2, 5, 10, 20, ...
// microseconds within its bounds.
#pragma once

#include <QAbstractSpinBox>
#include <optional>

#include "engine/base/virtual_time.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::tabs {

class DurationSpinBox : public QAbstractSpinBox {
    Q_OBJECT
public:
    explicit DurationSpinBox(const simulator::Bounds<VirtualTime>& range, QWidget* parent = nullptr);

    /// Returns the duration, or nullopt if the text is invalid or out of bounds.
    std::optional<VirtualTime> value() const;
    void setValue(VirtualTime value);
    const simulator::Bounds<VirtualTime>& bounds() const { return m_range; }

    void stepBy(int steps) override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void valueChanged();

protected:
    StepEnabled stepEnabled() const override;

private:
    const simulator::Bounds<VirtualTime> m_range;
};

/// Returns the value that follows `from` in the series 0, 1, 2, 5, 10, 20, ... microseconds, or the preceding value if
/// `up` is false.
VirtualTime nextDurationStep(VirtualTime from, bool up);

}  // namespace qs::tabs
