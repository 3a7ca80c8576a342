#include "app/backend/api/ensemble_desk.h"

#include <utility>

namespace qs::app {

EnsembleDesk::EnsembleDesk(BackendHandle& ensemble) : m_ensemble(ensemble) {
    connect(&ensemble.backend(), &Backend::commandAnswered, this,
            [this](const QString&, bool ok, const Text& text) { answer(ok, text); });
    connect(&ensemble.backend(), &Backend::statusReported, this,
            [this](const QString& text) { answer(true, text.toStdString()); });
}

void EnsembleDesk::execute(const command::Command& command, trace::CommandSource source, Answered answered) {
    m_asked.append(std::move(answered));
    m_ensemble.execute(command, source);
}

void EnsembleDesk::reportStatus(Answered answered) {
    m_asked.append(std::move(answered));
    m_ensemble.call(&Backend::reportStatus);
}

void EnsembleDesk::answer(bool ok, const Text& text) {
    if (!m_asked.isEmpty()) m_asked.dequeue()(ok, text);
}

}  // namespace qs::app
