// Facts about a live run that are in no trace: its pace, the outside of its ensemble, the answers to commands, and the
// looks of the window. The session writes them, and views read them. Nothing is lost for a view that is made late.
#pragma once

#include <QList>
#include <QObject>
#include <deque>

#include "app/common/capabilities.h"
#include "app/common/challenge.h"
#include "app/common/clients.h"
#include "app/common/speed.h"
#include "app/common/theme_colors.h"
#include "app/common/usage.h"
#include "engine/base/text.h"
#include "engine/base/virtual_time.h"

namespace qs::app {

/// The speed at which a run goes.
struct SpeedStatus {
    double current = 1;           ///< virtual seconds per wall second; 0 while paused
    Text reason;                  ///< reason for this speed, as the ensemble reports it
    double recordsPerSecond = 0;  ///< trace records per wall second
    double measured = 0;          ///< virtual seconds that really pass per wall second
    bool operator==(const SpeedStatus&) const = default;
};

/// The looks that the user chose.
struct Appearance {
    Theme theme = lightTheme();
    bool reducedMotion = false;  ///< messages stand still and are counted; changes are not animated
};

class LiveStatus : public QObject {
    Q_OBJECT
public:
    /// Number of lines that lines() keeps.
    static constexpr std::size_t MaxLines = 2000;

    using QObject::QObject;

    const Speed& speedSetting() const { return m_speedSetting; }
    const SpeedStatus& speed() const { return m_speed; }
    const Capabilities& capabilities() const { return m_capabilities; }
    bool isRecording() const { return m_recording; }
    /// True: a program outside waits for its answer, because the pace is slow.
    bool isExternalClientWaiting() const { return m_isExternalClientWaiting; }
    /// The virtual time that the picture shows between two batches of the trace.
    VirtualTime displayTime() const { return m_displayTime; }
    const QList<Endpoint>& endpoints() const { return m_endpoints; }
    const QList<ExternalClient>& clients() const { return m_clients; }
    const QList<ReplicaUsage>& usage() const { return m_usage; }
    /// Reason for which the ensemble has ended, or could not start; empty while it runs.
    const QString& failure() const { return m_failure; }
    const Appearance& appearance() const { return m_appearance; }
    /// A fault that is arranged for a later moment, in words; empty: there is none.
    const QString& armedTrigger() const { return m_armedTrigger; }
    /// The step that a hint of a challenge proposes, as a command; empty: no hint is shown.
    const QString& hintedStep() const { return m_hintedStep; }
    /// The newest lines of the log of commands and answers, oldest first.
    const std::deque<QString>& lines() const { return m_lines; }
    /// Number of lines told so far, those included that lines() has dropped.
    quint64 totalLineCount() const { return m_totalLineCount; }

    void setSpeedSetting(const Speed& speedSetting);
    void setSpeed(const SpeedStatus& speed);
    void setCapabilities(const Capabilities& capabilities);
    void setRecording(bool on);
    void setExternalClientWaiting(bool waiting);
    void setDisplayTime(VirtualTime displayTime);
    void setEndpoints(const QList<Endpoint>& endpoints);
    void setClients(const QList<ExternalClient>& clients);
    void setUsage(const QList<ReplicaUsage>& usage);
    void setFailure(const QString& reason);
    void setAppearance(const Appearance& appearance);
    void setArmedTrigger(const QString& text);
    void setHintedStep(const QString& command);
    /// Adds a line that is no answer to a command, such as a text of the scenario or trouble with a port.
    void appendLine(const QString& line);
    /// Adds a command with its answer. `ok`: the command was carried out.
    void reportResult(const QString& command, bool ok, const QString& text);

signals:
    void playbackChanged();  ///< pace, speed, capabilities, recording, isExternalClientWaiting()
    void displayTimeChanged();
    void connectionsChanged();  ///< endpoints, clients
    void usageChanged();
    void failed();
    void appearanceChanged();
    void armedTriggerChanged();
    void hintChanged();
    /// The user wants messages to wait until they are delivered; or wants no more of that.
    void manualDeliveryRequested(bool on);
    /// The user wants the run to go on until there is something new to say, and to pause there.
    void nextCaptionRequested();
    /// The user wants to play, or to play again.
    void challengeRequested(const qs::app::Challenge& challenge);
    /// The user takes the last move of a challenge back.
    void undoMoveRequested();
    /// The user takes the trap back.
    void disarmRequested();
    /// The user says a sentence to the audience, which becomes part of the run.
    void narrationRequested(const QString& text);
    void lineAppended();
    void commandFinished(const QString& command, bool ok, const QString& text);
    /// A sentence for the user that is about no event of the run. A view may emit it, too.
    void noticePosted(const QString& text);
    /// Views that refresh a few times a second must do so at once.
    void refreshRequested();

private:
    Speed m_speedSetting;
    SpeedStatus m_speed;
    Capabilities m_capabilities = SimulatorCapabilities;
    bool m_recording = false;
    bool m_isExternalClientWaiting = false;
    VirtualTime m_displayTime;
    QList<Endpoint> m_endpoints;
    QList<ExternalClient> m_clients;
    QList<ReplicaUsage> m_usage;
    QString m_failure;
    Appearance m_appearance;
    QString m_armedTrigger;
    QString m_hintedStep;
    std::deque<QString> m_lines;
    quint64 m_totalLineCount = 0;
};

}  // namespace qs::app
