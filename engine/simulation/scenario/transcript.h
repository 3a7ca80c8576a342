// The transcript of a scenario run, with one line per `say` step, failure, violation and notable trace record. To keep
// long runs readable, each step abridges its routine records, such as requests and votes. It lists the first few of
// each kind and the last one of each node, and counts the rest. Outcomes, such as an election or an error, are always
// listed.
#pragma once

#include <map>
#include <string>

#include "engine/base/membership.h"
#include "engine/trace/record/batch.h"

namespace qs::scenario {

class Transcript {
public:
    void add(const trace::Batch& batch, const trace::Tables& tables);
    /// Adds a line that comes from the scenario rather than the trace, such as the text of a `say` step or a failure.
    void addLine(VirtualTime at, const std::string& text);
    /// Ends a step. Inserts the last routine records, writes the number of omitted ones, and resets the counts.
    void endStep();
    const std::string& text() const { return m_text; }

private:
    /// A line that is inserted at the end of the step, unless a later one replaces it.
    struct WithheldLine {
        std::uint64_t seq = 0;
        std::size_t offset = 0;  ///< Its position in m_text.
        std::string text;
    };

    void addRecord(const trace::Record& record, const trace::Tables& tables);
    bool isRoutine(const trace::Record& record) const;

    std::string m_text;
    NodeSet m_lookingNodes;
    std::map<std::size_t, int> m_lines;  ///< The number of routine records in this step, keyed by event type index.
    std::map<std::pair<std::size_t, NodeId>, WithheldLine> m_withheld;  ///< Keyed by event type index and node.
    int m_omitted = 0;
};

}  // namespace qs::scenario
