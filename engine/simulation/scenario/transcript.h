// The transcript of a scenario run, with one line per `say` step, failure, violation and notable trace record. To keep
// long runs readable, each step lists only the first few records of each kind and counts the rest.
#pragma once

#include <map>
#include <string>

#include "engine/trace/record/batch.h"

namespace qs::scenario {

class Transcript {
public:
    void add(const trace::Batch& batch, const trace::Tables& tables);
    /// Adds a line that comes from the scenario rather than the trace, such as the text of a `say` step or a failure.
    void addLine(VirtualTime at, const std::string& text);
    /// Ends a step. Writes the number of omitted records and resets the counts.
    void endStep();
    const std::string& text() const { return m_text; }

private:
    std::string m_text;
    std::map<std::size_t, int> m_lines;  ///< The number of records in this step, keyed by event type index.
    int m_omitted = 0;
};

}  // namespace qs::scenario
