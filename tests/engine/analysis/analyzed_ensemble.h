// A ScriptedEnsemble whose trace is applied to all accounts of clients.
#pragma once

#include "engine/analysis/request_tracker.h"
#include "tests/support/scripted_ensemble.h"

namespace qs::test {

struct AnalyzedEnsemble : ScriptedEnsemble {
    /// Also applies the new records to the accounts.
    void execute(const std::string& line) {
        ScriptedEnsemble::execute(line);
        flush();
    }
    /// Applies the new records to the accounts.
    void flush() {
        const trace::Batch batch = takeBatch();
        for (const trace::Record& each : batch.records) {
            clients.apply(each, tables());
            requests.apply(each);

            responses.insert(responses.end(), requests.responses().begin(), requests.responses().end());
        }
    }

    analysis::ClientDirectory clients{analysis::Retention::History};
    analysis::RequestTracker requests{clients, tables()};

    std::vector<analysis::RequestOutcome> responses;  ///< The outcomes of all requests of built-in clients.
};

}  // namespace qs::test
