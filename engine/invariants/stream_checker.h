// Checks the invariants of a trace that another process produced, in bounded memory.
#pragma once

#include "engine/invariants/checker.h"

namespace qs::check {

class StreamChecker {
public:
    explicit StreamChecker(const trace::EnsembleSettings& settings) : m_suite(settings) {
        m_tables.setPaxosRoles(settings.paxosRules);
    }

    /// Stores the violations and statuses in the batch. Requires: the caller passes every batch, in order.
    void check(trace::Batch& batch) {
        m_tables.append(batch.texts, batch.txns);
        m_suite.observe(batch, m_tables);
        m_tables.evictOlderThan(trace::lastCommitIn(batch.records));
    }

private:
    trace::Tables m_tables;
    CheckerSuite m_suite;
};

}  // namespace qs::check
