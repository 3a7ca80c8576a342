// A spin box for durations, written as in scenario files ("10ms", "2s"). A step leads to the next value of the series
// 1, 2, 5, 10, 20 ... microseconds, but never past a bound.
#pragma once

#include <QAbstractSpinBox>
#include <optional>

#include "engine/base/virtual_time.h"
#include "engine/simulation/simulator/simulator_bounds.h"

namespace qs::app {

class DurationBox : public QAbstractSpinBox {
    Q_OBJECT
public:
    explicit DurationBox(const sim::Bounds<VirtualTime>& range, QWidget* parent = nullptr);

    /// The duration; nullopt if the text is no duration or is out of bounds.
    std::optional<VirtualTime> value() const;
    void setValue(VirtualTime value);
    const sim::Bounds<VirtualTime>& bounds() const { return m_range; }

    void stepBy(int steps) override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void changed();

protected:
    StepEnabled stepEnabled() const override;

private:
    const sim::Bounds<VirtualTime> m_range;
};

/// The next value above (`up`) or below `from` in the series 1, 2, 5, 10, 20 ... microseconds. Below 1 comes 0.
VirtualTime roundStep(VirtualTime from, bool up);

}  // namespace qs::app
