#include "engine/simulation/scenario/transcript.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "engine/base/format.h"
#include "engine/base/overload.h"
#include "engine/trace/text/transcript.h"

namespace qs::scenario {

namespace {
constexpr int MaxRecordsPerKind = 12;
}

/// A record counts as an outcome unless it is listed here, so a new type of event is never omitted by accident.
bool Transcript::isRoutine(const trace::Record& record) const {
    using namespace trace;
    if (const auto* response = as<ClientReturn>(record)) return response->error == tree::ErrorCode::Ok;
    if (const auto* changed = as<RoleChanged>(record))
        return changed->role == Role::Looking && m_lookingNodes.contains(record.node);

    const bool isRequest = isOneOf<CommandIssued, ClientCall, WatchSet>(record.event);
    const bool isReplication =
        isOneOf<Proposed, SlotProposed, Committed, VersionStored, SnapshotStarted, MessageDuplicated, PacketRejected>(
            record.event);
    const bool isVoting =
        isOneOf<VoteChanged, VoteSaved, BallotStarted, BallotPromised, BallotAbandoned, ValueProposed, ValueAccepted>(
            record.event);
    return isRequest || isReplication || isVoting;
}

void Transcript::addRecord(const trace::Record& record, const trace::Tables& tables) {
    std::string line = trace::transcriptLine(record, tables) + "\n";
    const std::size_t kind = record.event.index();
    if (!isRoutine(record) || ++m_lines[kind] <= MaxRecordsPerKind) {
        m_text += line;
        return;
    }

    WithheldLine withheld{record.seq, m_text.size(), std::move(line)};
    const bool isFirst = m_withheld.insert_or_assign({kind, record.node}, std::move(withheld)).second;
    if (!isFirst) ++m_omitted;
}

void Transcript::add(const trace::Batch& batch, const trace::Tables& tables) {
    for (const trace::Record& r : batch.records) {
        if (trace::isShownByDefault(r)) addRecord(r, tables);

        const auto* changed = trace::as<trace::RoleChanged>(r);
        if (!changed) continue;
        m_lookingNodes.erase(r.node);
        if (changed->role == trace::Role::Looking) m_lookingNodes.insert(r.node);
    }

    for (const trace::Violation& f : batch.violations)
        m_text += fmt::format("VIOLATION of {} at record {}: {}\n", f.checkerId, f.recordSeq, f.text.english);
}

void Transcript::addLine(VirtualTime at, const std::string& text) {
    m_text += toString(at) + "  " + text + "\n";
}

void Transcript::endStep() {
    std::vector<WithheldLine> lines;
    for (auto& [key, line] : std::exchange(m_withheld, {}))
        lines.push_back(std::move(line));

    // Inserting the latest line first leaves the offsets of the others valid.
    std::ranges::sort(lines, std::greater(), &WithheldLine::seq);
    for (const WithheldLine& line : lines)
        m_text.insert(line.offset, line.text);

    if (m_omitted > 0) m_text += fmt::format("({} similar records omitted)\n", m_omitted);
    m_omitted = 0;
    m_lines.clear();
}

}  // namespace qs::scenario
