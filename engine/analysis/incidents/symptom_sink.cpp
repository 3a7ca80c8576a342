#include "engine/analysis/incidents/symptom_sink.h"

#include <utility>

namespace qs::analysis {

void SymptomSink::report(Symptom& symptom) {
    if (symptom.id == 0) symptom.id = ++m_lastId;
    m_changed.insert_or_assign(symptom.id, symptom);

    std::erase_if(m_ended, [&symptom](const Symptom& each) { return each.id == symptom.id; });
    if (symptom.isOngoing()) {
        m_ongoing.insert_or_assign(symptom.id, symptom);
        return;
    }

    m_ongoing.erase(symptom.id);
    if (isOneOf<Expiry, SlowRequests, Herd, Growth, Refusals, FailedRequests, Disruption>(symptom.detail)) return;

    constexpr std::size_t MaxEnded = 64;
    if (m_ended.size() == MaxEnded) m_ended.pop_front();
    m_ended.push_back(symptom);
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

Observations SymptomSink::carried() const {
    Observations out{.symptoms = {m_ended.begin(), m_ended.end()}};
    for (const auto& [id, symptom] : m_ongoing)
        out.symptoms.push_back(symptom);
    return out;
}

Observations SymptomSink::take() {
    Observations out{.samples = std::exchange(m_samples, {})};
    for (auto& [id, symptom] : std::exchange(m_changed, {}))
        out.symptoms.push_back(std::move(symptom));
    return out;
}

}  // namespace qs::analysis
