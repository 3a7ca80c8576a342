// The Lab as an ensemble: sim::Lab driven by a wall timer, judged by the checks, open to outside clients through the
// gateway. Everything here runs on the ensemble's own thread (BackendHandle). lab_clock.h describes how time runs.
// An internal check that fails (QS_CHECK) ends this ensemble and nothing else.
#pragma once

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTimer>
#include <memory>
#include <optional>

#include "app/backend/api/backend.h"
#include "app/backend/net/program_names.h"
#include "app/backend/simulator/gateway.h"
#include "app/backend/simulator/lab_clock.h"
#include "app/backend/simulator/lab_run.h"
#include "app/common/challenge.h"

namespace qs::app {

struct LabEnsembleOptions {
    sim::LabConfig lab;  ///< configuration of the Lab; ignored if there is a scenario, which has its own
    std::optional<scenario::Scenario> scenario = {};  ///< scenario to play, without branches; none: plays none
    std::size_t futures = 1;                          ///< futures that the file of the scenario has
    /// The scenario is a saved run. The Lab repeats it at full speed, refuses other commands until its end, and pauses
    /// there.
    bool repeat = false;
    std::size_t page = 0;  ///< the scenario is a lesson, and begins with this page; 0: it is played without a pupil
    quint16 clientPort = 2181;                     ///< client port of replica 1; 0: no outside clients
    QHostAddress listen{QHostAddress::LocalHost};  ///< address of this computer at which outside clients connect
    WhenBusy whenBusy = WhenBusy::NextBlock;
    /// The pace at the start. A saved run is repeated at full speed, and then stands; its speed and byHand count from
    /// there on.
    Pace pace;
    Challenge challenge = {};  ///< game that the user plays with the ensemble, of which the Lab knows nothing
};

const sim::LabConfig& configOf(const LabEnsembleOptions& options);
/// The members and time limits of an ensemble with these options. Checks and views need them to read its trace.
trace::Setting settingOf(const LabEnsembleOptions& options);
inline Capabilities capabilitiesOf(const LabEnsembleOptions&) {
    return SimulatorCapabilities;
}

class LabEnsemble : public Backend, public TimeControl, public LessonControl, public RunRecorder {
    Q_OBJECT
public:
    explicit LabEnsemble(const LabEnsembleOptions& options);
    ~LabEnsemble() override;

    void start() override;
    void stop() override;
    void execute(const qs::command::Command& command, qs::trace::CommandSource source) override;
    void setPace(const qs::app::Pace& pace) override;
    void goOnAfter(quint64 record) override;
    void stepEvent() override;
    void stepMessage() override;
    void runUntil(const qs::app::RunGoal& goal) override;
    void reportRun(const BilingualText& name) override;
    void setRecording(bool on) override;
    void say(const QString& sentence) override;
    void reportStatus() override;
    void goOnInLesson() override;
    void doTask() override;

private:
    // Intervals of m_timer in wall time.
    static constexpr int TickMs = 5;
    static constexpr int QuietTickMs = 20;  ///< interval while isQuiet(), unless the run has a goal
    static constexpr int PausedTickMs = 50;

    bool openPorts();
    /// Goes on without outside clients, or ends the ensemble if they are required. False: it has ended.
    bool noPorts(const Text& words);
    /// Runs `work` unless the ensemble has ended. A failed internal check in `work` ends the ensemble. False: the
    /// ensemble has ended.
    template <class Work>
    bool guarded(Work&& work) {
        if (m_ended) return false;
        try {
            work();
        } catch (const CheckFailed& broken) {
            endWith(broken.what());
        }
        return !m_ended;
    }
    void endWith(const Text& why);
    std::string writeReport(const std::string& message);

    void tick();
    bool isQuiet();
    void outsideWants();
    /// Advances virtual time as far as the pace or the goal allows, then executes the commands of outside clients and
    /// delivers their replies. Does nothing while the ensemble is paused or its consumer is behind.
    void pump();
    void advance(const QDeadlineTimer& enough);
    /// Advances virtual time by at most Stride (lab_ensemble_time.cpp), and no further than the event that meets the
    /// goal. False: the clock grants no more time, or the goal is met.
    bool advanceOnce(const QDeadlineTimer& enough);
    /// Handles all events up to `until`, or fewer if `enough` expires: a single moment may hold much work, such as many
    /// reads of large values.
    void workUntil(VirtualTime until, const QDeadlineTimer& enough);
    void pingForClients(const QDeadlineTimer& enough);
    /// Whether time stands because the last text of the scenario cannot have been read yet.
    bool standsForReader();
    /// Pauses if m_goal is met by what the Lab has done since the last call.
    void meetGoal();
    void stopAtGoal(quint64 record);
    /// Sends up at once what the window may have to say. Time stands until the window has read it, and so can pause.
    void tellNews();
    bool repeating() const { return m_goal && m_goal->what == RunGoal::What::ScenarioEnd; }
    /// Executes the waiting commands of outside clients, then handles the events that are due at the present virtual
    /// time, until `enough` expires.
    void takeOutsideCommands(const QDeadlineTimer& enough);
    /// Names the client of a new connection before the Lab gets its first bytes, so that a fault on the name holds
    /// them. A four-letter word needs no name, and a session that is resumed brings its own.
    void nameOutside(const command::ConnectionSend& first);
    Result<Text> run(const command::Command& command, trace::CommandSource source, bool keepAlive);
    /// Passes on what happened in the Lab: deaths, freezes and replies to the gateway; answers to simulated clients and
    /// a change of the leader as signals. Pauses if that has met m_goal, so it is to be called after everything that
    /// the Lab did.
    void exchange();
    void syncNodes();
    void logAnswers();
    void reportLesson();
    void beforeStep();
    void settle();

    void collect();
    void tellEnd();
    void publish();
    void reportPace(qint64 wallUs);
    void reportRate();
    void reportWait();
    sim::Lab& lab() { return m_run->lab(); }

    const LabEnsembleOptions m_options;
    LabClock m_clock;
    std::optional<LabRun> m_run;
    bool m_endTold = false;     ///< tellEnd() was called
    bool m_reportTold = false;  ///< scenarioEnded was emitted
    std::optional<RunGoal> m_goal;
    std::unique_ptr<Gateway> m_gateway;
    ProgramNames m_programs;
    std::unique_ptr<QTimer> m_timer;
    QElapsedTimer m_wall;
    qint64 m_lastWallUs = 0;
    qint64 m_lastPublishUs = 0;
    trace::Batch m_batch;         ///< the trace that was collected and not sent up yet
    std::uint64_t m_lastSeq = 0;  ///< seq of the last record that was collected; 0: none
    std::uint64_t m_unread = 0;   ///< seq of the record that the window must read before time goes on; 0: none
    qint64 m_readAtUs = 0;        ///< wall time at which the scenario's last text is read; 0: it was
    VirtualTime m_publishedUpTo;
    LessonPlace m_lesson;  ///< the place reported last
    bool m_published = false;
    bool m_pumping = false;
    bool m_ended = false;
    int m_waitingSaid = 0;  ///< number of outside connections already reported as waiting in this pause
    NodeId m_leader;
    LabClock::Report m_reported;
    bool m_outsideWaits = false;  ///< the last value of outsideWaits
    qint64 m_waitedUs = 0;        ///< wall time at which an outside client had waited too long last; 0: none has
    qint64 m_rateSinceUs = 0;
    VirtualTime m_rateSince;
    std::uint64_t m_rateRecords = 0;  ///< number of records since m_rateSince
};

}  // namespace qs::app
