// The interface through which the views send commands. app/shell connects it to the ensemble, so that views do not know
// the ensemble.
#pragma once

#include <QString>
#include <vector>

#include "engine/trace/command/command.h"

namespace qs::app {

/// The text form of a command, as the console takes it.
inline QString commandText(const command::Command& command) {
    return QString::fromStdString(command::format(command));
}

/// Characters of a command that a person is shown. A command may carry a megabyte of data.
constexpr qsizetype MaxCommandLength = 300;
/// The text of a command, cut to MaxCommandLength characters and an ellipsis.
inline QString briefCommand(const QString& text) {
    return text.size() > MaxCommandLength ? text.first(MaxCommandLength) + u'\u2026' : text;
}

class CommandSink {
public:
    virtual ~CommandSink() = default;
    /// Queues the command for the ensemble's thread; returns at once. The answer (or refusal) reaches LiveStatus.
    virtual void submit(const command::Command& command) = 0;
    /// The reason for which the command cannot be given here and now, as a sentence for the user: this kind of ensemble
    /// never executes it, or the window shows the past. Empty: there is no such reason.
    virtual QString disabledReason(const command::Command&) const { return {}; }
    /// Submits the commands of one click. A sink with an undo function (app/views/faults/fault_history.h) undoes them
    /// together.
    virtual void submitAll(const std::vector<command::Command>& commands) {
        for (const command::Command& each : commands)
            submit(each);
    }
};

}  // namespace qs::app
