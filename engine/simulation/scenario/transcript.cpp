#include "engine/simulation/scenario/transcript.h"

#include "engine/base/format.h"
#include "engine/trace/text/transcript.h"

namespace qs::scenario {

namespace {
constexpr int MaxRecordsPerKind = 12;
}

void Transcript::add(const trace::Batch& batch, const trace::Tables& tables) {
    for (const trace::Record& r : batch.records) {
        if (!trace::isShownByDefault(r)) continue;
        if (++m_lines[r.event.index()] > MaxRecordsPerKind) {
            ++m_omitted;
        } else {
            m_text += trace::transcriptLine(r, tables) + "\n";
        }
    }
    for (const trace::Violation& f : batch.violations)
        m_text += fmt::format("VIOLATION of {} at record {}: {}\n", f.checkerId, f.recordSeq, f.text.english);
}

void Transcript::addLine(VirtualTime at, const std::string& text) {
    m_text += toString(at) + "  " + text + "\n";
}

void Transcript::endStep() {
    if (m_omitted > 0) m_text += fmt::format("({} similar records omitted)\n", m_omitted);
    m_omitted = 0;
    m_lines.clear();
}

}  // namespace qs::scenario
