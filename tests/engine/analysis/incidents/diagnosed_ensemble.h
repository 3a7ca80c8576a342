// A simulated ensemble whose trace is stored in a recording, from which an IncidentLog reads the incidents.
#pragma once

#include <QTest>

#include "engine/analysis/incidents/incident_log.h"
#include "engine/base/format.h"
#include "tests/support/recordings.h"
#include "tests/support/simulated_ensemble.h"

namespace qs::test {

/// Replaces everything that a real server could not know about an outside fault.
inline trace::Record blinded(trace::Record record, const trace::Record* cause) {
    using namespace trace;
    const auto isSecret = [](const Record& each) {
        if (const auto* sent = as<MessageSent>(each)) return sent->kind == MessageKind::End;
        if (const auto* received = as<MessageReceived>(each)) return received->kind == MessageKind::End;
        if (const auto* failed = as<DiskFailed>(each)) return failed->unreadable;

        const auto isRecipeEvent = []<class E>(const E&) { return InFamily<E, RecipeEvents>; };
        return std::visit(isRecipeEvent, each.event) ||
               isOneOf<CommandIssued, FaultChanged, MessageHeld, MessageReleased, ResponseReceived, RequestAbandoned>(
                   each.event);
    };

    if (cause && isSecret(*cause)) record.cause = 0;
    if (isSecret(record)) return {.seq = record.seq, .at = record.at, .node = {}, .event = Notice{}};

    if (auto* sent = std::get_if<MessageSent>(&record.event)) sent->expectedAt = record.at;
    if (auto* dropped = std::get_if<MessageDropped>(&record.event)) dropped->reason = DropReason::ConnectionBroken;
    if (auto* killed = std::get_if<NodeKilled>(&record.event); killed && killed->how == ExitKind::PowerFailure)
        killed->how = ExitKind::Crash;
    return record;
}

class DiagnosedEnsemble : public SimulatedEnsemble {
public:
    using SimulatedEnsemble::SimulatedEnsemble;

    /// Returns the recording of the run so far.
    trace::Recording& recording() {
        trace::Batch batch = simulator.takeBatch();
        records.insert(records.end(), batch.records.begin(), batch.records.end());
        if (isBlind) {
            for (trace::Record& record : batch.records)
                record = blinded(record, record.cause == 0 ? nullptr : &records[record.cause - 1]);
        }
        m_recorder.recorder.append(batch);
        return m_recorder.recording;
    }

    std::vector<analysis::Incident> incidents() {
        QS_CHECK(log.read(recording()).ok());
        return log.incidents();
    }

    bool isBlind = false;                ///< If true, the recording contains only what real servers would record.
    std::vector<trace::Record> records;  ///< The whole trace up to the last recording().
    analysis::IncidentLog log;

private:
    MemoryRecorder m_recorder{simulator.ensembleSettings(), trace::Recorder::LongSegmentRecords};
};

/// Returns one line for each effect, such as "leader-changed 3 5.000 s..6.200 s: stalled 3".
inline std::string describe(const std::vector<analysis::Incident>& incidents) {
    std::string out;
    for (const analysis::Incident& incident : incidents) {
        for (const analysis::Effect& effect : incident.effects) {
            out += fmt::format("{}{} {} {}..{}:", &effect == &incident.mainEffect() ? "" : "  ",
                               analysis::kindOf(effect), effect.symptom.node, effect.symptom.start, effect.symptom.end);
            for (const analysis::Cause& cause : effect.causes) {
                out += fmt::format(" {} {}", cause.kind, cause.node);
                if (cause.peer) out += fmt::format("->{}", cause.peer);
                if (cause.alternative) out += fmt::format(" or {} {}", *cause.alternative, cause.alternativeNode);
                out += ';';
            }
            out += '\n';
        }
    }
    return out;
}

/// Adds the column "protocol" to a data-driven test, with a row for each protocol that replicates a tree.
inline void addProtocolRows() {
    QTest::addColumn<Protocol>("protocol");
    for (const Protocol protocol : {Protocol::Zab, Protocol::MultiPaxos, Protocol::Raft})
        QTest::newRow(std::string(traitsOf(protocol).keyword).c_str()) << protocol;
}

}  // namespace qs::test
