// A ScriptedEnsemble for tests of views. It accepts their commands, and stores its trace in an index.
#pragma once

#include <QStringList>

#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "tests/support/scripted_ensemble.h"

namespace qs::test {

class SmallEnsemble : public model::CommandSink, public ScriptedEnsemble {
public:
    model::TraceIndex index{trace::EnsembleSettings{Membership::ofSize(3, 0)}};
    QStringList commands;  ///< text of every submitted command
    std::function<void(const trace::Batch&)> observer = [](const trace::Batch&) {};

    void submit(const command::Command& c) override {
        commands.append(model::commandText(c));
        execute(c);
    }
    void run(const std::string& text) {
        const auto command = command::parse(text);
        if (!command) qFatal("%s", command.error().message().c_str());
        submit(*command);
    }

    /// Collects the new records in one batch, appends the batch to `index`, and passes the batch to `observer`.
    void flush() {
        const trace::Batch batch = takeBatch();
        index.append(batch);
        observer(batch);
    }
    /// Repeats flush() until there are no new records, because the observer may react to a batch with more requests.
    void settle() {
        do
            flush();
        while (hasNewRecords());
    }
};

}  // namespace qs::test
