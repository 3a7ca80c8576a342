// Checks that an action does what its label says, that time advances, and that the user's moves stay in the run.
#pragma once

#include <QPointer>

#include "tests/walker/claims.h"
#include "tests/walker/controls.h"

namespace qs::walker {

class ActionChecker : public QObject {
public:
    explicit ActionChecker(test::LiveWindow& app) : m_app(app) {}

    /// Listens to the current run. Call this whenever the run may have been replaced.
    void followRun();
    /// Call this just before the control is used.
    void begin(const Control& control);
    /// Returns whether the action has had any effect on the run so far.
    bool hasAffectedRun() const;
    /// Returns what is wrong, if the action has settled. More time may still resolve it.
    std::optional<Finding> check() const;
    /// Call this once the action has passed the check.
    void end();

private:
    /// The situation before the action.
    struct Before {
        VirtualTime time;
        SpeedSettings speed;
        std::optional<LessonPosition> lessonPosition;
        QString lessonFile;
        std::size_t branchCount = 0;
        std::size_t branch = 0;
        bool hasLeader = false;
        bool hasArmedTrigger = false;
        bool hasSelectedZnode = false;
        bool showsWrittenZnode = false;  ///< The last write is that of a Write button, and has succeeded.
    };
    struct FinishedCommand {
        command::Command command;
        bool isAccepted = false;
        QString result;
    };

    void addCommand(const command::Command& command, bool isAccepted, const QString& result);
    void addResponse(const analysis::RequestOutcome& response);
    QString describe(const command::Command& command) const;
    std::optional<LessonPosition> lessonPosition() const;
    bool hasMoved() const;

    std::optional<Finding> checkLabel() const;
    std::optional<Finding> checkWatch() const;
    std::optional<Finding> checkClock() const;
    std::optional<Finding> checkMovesRemain() const;

    test::LiveWindow& m_app;
    QPointer<model::ClientInfo> m_clients;  ///< Those of the run that followRun() has seen last.
    QList<QMetaObject::Connection> m_connections;

    // These describe the current action.
    Control m_control;
    Before m_before;
    std::vector<FinishedCommand> m_commands;
    QStringList m_notices;
    bool m_hasReplacedRun = false;

    /// The error of each write of a Write button, by client and value. It is empty unless the write has failed.
    std::map<std::pair<std::string, std::string>, QString> m_writeErrors;
    std::map<std::string, std::string> m_lastValues;  ///< The value that each client has sent last.
    /// The nodes that the user has crashed, other than as the task of a lesson, and has not restarted.
    NodeSet m_crashedNodes;
};

}  // namespace qs::walker
