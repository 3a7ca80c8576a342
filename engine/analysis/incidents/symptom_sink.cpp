#include "engine/analysis/incidents/symptom_sink.h"

#include <utility>

namespace qs::analysis {

void SymptomSink::report(Symptom& symptom) {
    if (symptom.id == 0) symptom.id = ++m_lastId;
    m_changed.insert_or_assign(symptom.id, symptom);

    if (symptom.isOngoing()) {
        m_ongoing.insert_or_assign(symptom.id, symptom);
    } else {
        m_ongoing.erase(symptom.id);
    }
}

void SymptomSink::begin(std::optional<Symptom>& slot, NodeId node, VirtualTime start, Symptom::Detail detail) {
    slot = Symptom{.node = node, .start = start, .detail = std::move(detail)};
    report(*slot);
}

void SymptomSink::finish(std::optional<Symptom>& slot, VirtualTime end) {
    if (!slot) return;

    slot->end = std::max(slot->start, end);
    report(*slot);
    slot.reset();
}

void SymptomSink::repeatOngoing() {
    m_changed.insert(m_ongoing.begin(), m_ongoing.end());
}

Observations SymptomSink::take() {
    Observations out{.samples = std::exchange(m_samples, {})};
    for (auto& [id, symptom] : std::exchange(m_changed, {}))
        out.symptoms.push_back(std::move(symptom));
    return out;
}

}  // namespace qs::analysis
