// A simulated ensemble whose trace is stored in a recording, from which an IncidentLog reads the incidents.
#pragma once

#include "engine/analysis/incidents/incident_log.h"
#include "engine/base/format.h"
#include "engine/simulation/simulator/simulator.h"
#include "engine/trace/recording/recorder.h"

namespace qs::test {

/// Replaces everything that a real server could not know about an outside fault.
inline trace::Record blinded(trace::Record record, const trace::Record* cause) {
    using namespace trace;
    const auto isSecret = [](const Record& r) {
        if (const auto* sent = as<MessageSent>(r)) return sent->kind == MessageKind::End;
        if (const auto* received = as<MessageReceived>(r)) return received->kind == MessageKind::End;
        if (const auto* failed = as<DiskFailed>(r)) return failed->unreadable;

        const auto isRecipeEvent = []<class E>(const E&) { return InFamily<E, RecipeEvents>; };
        return std::visit(isRecipeEvent, r.event) ||
               isOneOf<CommandIssued, FaultChanged, MessageHeld, MessageReleased, ResponseReceived, RequestAbandoned>(
                   r.event);
    };

    if (cause && isSecret(*cause)) record.cause = 0;
    if (isSecret(record)) return {.seq = record.seq, .at = record.at, .node = {}, .event = Notice{}};

    if (auto* sent = std::get_if<MessageSent>(&record.event)) sent->expectedAt = record.at;
    if (auto* dropped = std::get_if<MessageDropped>(&record.event)) dropped->reason = DropReason::ConnectionBroken;
    if (auto* killed = std::get_if<NodeKilled>(&record.event); killed && killed->how == ExitKind::PowerFailure)
        killed->how = ExitKind::Crash;
    return record;
}

class DiagnosedEnsemble {
public:
    enum class View : std::uint8_t { Whole, Blind };

    explicit DiagnosedEnsemble(const simulator::SimulatorConfig& config, View view = View::Blind)
        : simulator(config), m_view(view) {}

    /// Returns false if the simulator rejects the command.
    bool tryToRun(const std::string& text) {
        script += fmt::format("at {} {}\n", formatDuration(simulator.now()), text);
        return simulator.execute(command::parse(text).value(), trace::CommandSource::Scenario).ok();
    }
    void run(const std::string& text) {
        if (!tryToRun(text)) qFatal("rejected: %s", text.c_str());
    }
    void pass(std::int64_t ms) { simulator.runUntil(simulator.now() + VirtualTime::ofMs(ms)); }

    /// Returns the recording of the run so far.
    trace::Recording& recording() {
        trace::Batch batch = simulator.takeBatch();
        records.insert(records.end(), batch.records.begin(), batch.records.end());
        if (m_view == View::Blind) {
            for (trace::Record& record : batch.records)
                record = blinded(record, record.cause == 0 ? nullptr : &records[record.cause - 1]);
        }
        m_recorder.append(batch);
        return m_recording;
    }

    std::vector<analysis::Incident> incidents() {
        QS_CHECK(log.read(recording()).ok());
        return log.incidents();
    }

    simulator::Simulator simulator;
    std::vector<trace::Record> records;  ///< The whole trace up to the last recording().
    std::string script;                  ///< The commands so far, as the steps of a scenario.
    analysis::IncidentLog log;

private:
    const View m_view;
    trace::Recording m_recording{{simulator.ensembleSettings()}, [] { return trace::makeMemoryFile(); }, UINT64_MAX};
    trace::Recorder m_recorder{m_recording, trace::Recorder::LongSegmentRecords};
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

}  // namespace qs::test
