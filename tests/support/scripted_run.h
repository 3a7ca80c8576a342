// The Run that a view reads, fed by a ScriptedEnsemble.
#pragma once

#include "tests/support/runs.h"
#include "tests/support/scripted_ensemble.h"

namespace qs::test {

/// Executes the commands of the views. The records of all commands and writes arrive with the next flush().
struct ScriptedRun : ScriptedEnsemble, ViewedRun {
    void submit(const command::Command& command) override {
        ViewedRun::submit(command);
        execute(command);
    }

    /// Passes the new records to the Run.
    void flush() { run.append(takeBatch()); }
    /// Repeats flush() until there are no new records, because a view may react to a batch with more requests.
    void settle() {
        do
            flush();
        while (!records().empty());
    }
};

}  // namespace qs::test
