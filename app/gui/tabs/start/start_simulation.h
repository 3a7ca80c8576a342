// The simulation on the Start tab: three nodes that replicate a write every few seconds. A click crashes or restarts a
// node. It has its own simulator without ports. It pauses while it is hidden, while motion is reduced, and after a
// minute without input.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include "app/backend/simulator/simulator_clock.h"
#include "app/gui/views/topology/run_picture.h"

namespace qs::tabs {

class StartSimulation : public QWidget {
    Q_OBJECT
public:
    static constexpr qint64 MaxIdleUs = 60'000'000;
    /// The simulation starts over after this many trace records, which bounds its memory.
    static constexpr std::uint64_t MaxRecords = 10'000;

    explicit StartSimulation(QWidget* parent = nullptr);
    void setReducedMotion(bool reduced);
    bool isRunning() const { return m_timer.isActive(); }
    /// Plays one frame that lasts `wallUs` of real time.
    void advance(qint64 wallUs);
    const model::TraceIndex& index() const { return m_picture->run.index; }
    /// Returns the card of the node in widget coordinates.
    QRectF nodeBounds(NodeId node) const;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void restart();
    void wake();
    void execute(const std::string& line);
    void write();
    /// Skips to the end of an election or a write.
    void skipAhead();
    void publish();
    QRect pictureRect() const;

    simulator::Simulator m_simulator{simulator::SimulatorConfig()};
    backend::SimulatorClock m_clock;
    std::optional<views::RunPicture> m_picture;
    QTimer m_timer;
    QElapsedTimer m_frameTime;
    qint64 m_idleUs = 0;  ///< Real time since the last input.
    VirtualTime m_nextWrite;
    int m_version = 0;  ///< The number in the value that was written last.
    bool m_reducedMotion = false;
};

}  // namespace qs::tabs
