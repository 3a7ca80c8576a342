// Passes commands on while the window shows the present. While it shows the past, commands are refused with a reason.
// A second "kill leader" of a double click is dropped: it would crash the next leader, too.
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
    void rejected(const QString& reason);

private:
    /// True: the window shows the present. Otherwise emits rejected().
    bool checkLive();
    /// Whether the commands of a click repeat the last command that selected nodes by their role, so soon that the user
    /// cannot have meant other nodes.
    bool isDoubleClick(std::span<const command::Command> commands);

    CommandSink& m_sink;
    const TraceIndex& m_index;
    std::optional<command::Command> m_last;  ///< the last command that selected nodes by their role
    QElapsedTimer m_sinceLast;
};

}  // namespace qs::app
