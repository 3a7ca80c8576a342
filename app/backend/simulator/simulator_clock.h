// The clock of the Lab: turns wall time into virtual time at a speed, which is virtual time per wall time. The calm
// pace goes by messages: one of a write is on its way for 0.8 s of wall time, one of an election for 1.2 s, and between
// messages time is real. It stands for a moment at the ack that commits a write, because in an ensemble of equal nodes
// the other acks follow at once, and nobody would see that a quorum is enough. All messages share this one time. A
// message that takes longer than usual, on a slow link, is hurried more and more, so that its speed on the screen never
// jumps. A text of a scenario can be read: time stands before the scenario's next step until then. The class reads no
// clock: its caller passes the wall time.
//
// The session of an outside client lives on both clocks. On the wall clock, the gateway answers the client's pings at
// once, and ends the connection after the negotiated timeout of silence. In virtual time, the gateway pings the replica
// for the client after each third of that timeout in which the client itself sent no request. The pings of a client are
// not answered while its replica is frozen. Connections open and close by commands in the trace; a connection that
// arrives during a pause waits until the Lab runs on or makes a step.
#pragma once

#include <span>

#include "app/backend/api/backend.h"

namespace qs::app {

class SimulatorClock {
public:
    /// Wall time that a request of a client or its answer, or a sync of a disk, takes at the calm pace, while no
    /// message is under way. The times of messages are in slow_motion.h.
    static constexpr double ClientUs = 500'000;
    static constexpr double DiskUs = 250'000;
    /// Least wall time between two events at which time stands, so that a busy ensemble does not stand at each.
    static constexpr qint64 MinHoldIntervalUs = 4'000'000;
    /// Granted wall time beyond this is dropped, so that the Lab never catches up in a burst.
    static constexpr qint64 MaxBudgetUs = 50'000;
    /// At the calm pace, report() says "1x" only after nothing was under way for this much wall time, so that its text
    /// does not flicker.
    static constexpr qint64 IdleDelayUs = 150'000;

    explicit SimulatorClock(const sim::SimulatorConfig& simulator = {})
        : m_latency(simulator.latency),
          m_fsync(simulator.fsync),
          m_voters(simulator.protocol == Protocol::Zab ? simulator.voters : 0) {}

    void setSpeed(const Speed& speed);
    const Speed& speed() const { return m_speed; }
    /// Sets the speed by what is under way at `now`. To be called before reachableTime().
    void updateSpeed(const sim::Activity& activity, VirtualTime now);
    /// Virtual time per wall time; 0 while paused.
    double factor() const { return m_factor; }

    /// Takes in what has happened since the last call. If a write was committed before all voters have acknowledged it,
    /// the calm pace stands for calm::CommitUs; where a proposer takes over a value, for calm::ValueAdoptedUs.
    void observe(std::span<const trace::Record> records);

    /// Adds wall time that has passed to the time that may be spent.
    void grant(qint64 wallUs);
    /// Forgets the granted time that is not spent.
    void discardBudget() { m_budgetUs = 0; }
    /// The virtual time at which the granted wall time is used up. Requires: not paused.
    VirtualTime reachableTime(VirtualTime now) const;
    /// Subtracts from the granted wall time what `span` of virtual time costs. Requires: not paused.
    void spend(VirtualTime span);

    /// Wall time in which the text is read, in either language, and the picture is looked at.
    static qint64 readingTimeUs(const BilingualText& text);
    /// Tells report() whether time stands for a reader.
    void setWaitingForReader(bool waiting) { m_waitingForReader = waiting; }

    struct Report {
        double speed = 1.0;
        Text reason;
        bool operator==(const Report&) const = default;
    };
    /// The speed and its reason, as shown to the user. `wallUs`: wall time since the last call.
    Report report(qint64 wallUs);

private:
    /// The calm speed for messages that take their usual time.
    double slowMotionSpeed() const;

    VirtualTime m_latency;  ///< mean travel time of a message between replicas
    VirtualTime m_fsync;    ///< mean time of a sync
    int m_voters;           ///< number of voters of ZAB; 0: another protocol
    Speed m_speed;
    double m_factor = 1;
    sim::Activity m_activity;
    VirtualTime m_changedAt;          ///< virtual time at which m_activity changed last
    double m_budgetUs = 0;            ///< granted wall time not spent yet
    qint64 m_holdUs = 0;              ///< wall time for which time still stands at an event
    qint64 m_cooldownUs = 0;          ///< wall time until it may stand at another event
    qint64 m_idleUs = IdleDelayUs;    ///< wall time since anything was under way, at most IdleDelayUs
    double m_lastActiveSpeed = 1;     ///< speed while something was under way last
    bool m_waitingForReader = false;  ///< time stands for a reader
};

}  // namespace qs::app
