// Forwards commands while the view is live, and rejects them while the user is viewing history. It also drops the
// second command of a double-click, so that double-clicking "Crash leader" does not crash two leaders.
#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <optional>
#include <span>

#include "app/model/history/trace_index.h"
#include "app/model/store/command_sink.h"

namespace qs::app {

class LiveCommandSink : public QObject, public CommandSink {
    Q_OBJECT
public:
    LiveCommandSink(CommandSink& sink, const TraceIndex& index) : m_sink(sink), m_index(index) {}

    void submit(const command::Command& command) override {
        if (checkLive() && !isDoubleClick({&command, 1})) m_sink.submit(command);
    }
    void submitAll(const std::vector<command::Command>& commands) override {
        if (checkLive() && !isDoubleClick(commands)) m_sink.submitAll(commands);
    }

    QString disabledReason(const command::Command& command) const override;

signals:
    void commandRejected(const QString& reason);

private:
    /// Returns true if the view is live. Otherwise emits commandRejected() and returns false.
    bool checkLive();
    /// Returns whether `commands` came from the second click of a double-click. Only commands that select nodes by
    /// role, such as "kill leader", are checked.
    bool isDoubleClick(std::span<const command::Command> commands);

    CommandSink& m_sink;
    const TraceIndex& m_index;
    std::optional<command::Command> m_last;  ///< The last command that selected nodes by role.
    QElapsedTimer m_sinceLast;
};

}  // namespace qs::app
