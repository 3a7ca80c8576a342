#include "app/model/run/live_status.h"

#include <utility>

#include "app/model/store/command_sink.h"

namespace qs::app {

void LiveStatus::setSpeedSetting(const Speed& speedSetting) {
    if (std::exchange(m_speedSetting, speedSetting) != speedSetting) emit timeChanged();
}

void LiveStatus::setSpeed(const Speed& speed) {
    if (std::exchange(m_speed, speed) != speed) emit timeChanged();
}

void LiveStatus::setCapabilities(const Capabilities& capabilities) {
    if (std::exchange(m_capabilities, capabilities) != capabilities) emit timeChanged();
}

void LiveStatus::setRecording(bool on) {
    if (std::exchange(m_recording, on) != on) emit timeChanged();
}

void LiveStatus::setExternalClientWaiting(bool waits) {
    if (std::exchange(m_isExternalClientWaiting, waits) != waits) emit timeChanged();
}

void LiveStatus::setDisplayTime(VirtualTime displayTime) {
    if (std::exchange(m_displayTime, displayTime) != displayTime) emit displayTimeChanged();
}

void LiveStatus::setEndpoints(const QList<Endpoint>& endpoints) {
    if (std::exchange(m_endpoints, endpoints) != endpoints) emit connectionsChanged();
}

void LiveStatus::setClients(const QList<ExternalClient>& clients) {
    if (std::exchange(m_clients, clients) != clients) emit connectionsChanged();
}

void LiveStatus::setUsage(const QList<ReplicaUsage>& usage) {
    if (std::exchange(m_usage, usage) != usage) emit usageChanged();
}

void LiveStatus::setFailure(const QString& why) {
    m_failure = why;
    emit failed();
}

void LiveStatus::setLooks(const Looks& looks) {
    m_looks = looks;
    emit looksChanged();
}

void LiveStatus::setTrap(const QString& text) {
    if (std::exchange(m_trap, text) != text) emit trapChanged();
}

void LiveStatus::setHintedStep(const QString& command) {
    if (std::exchange(m_hintedStep, command) != command) emit hintChanged();
}

void LiveStatus::tell(const QString& line) {
    if (m_lines.size() == MaxLines) m_lines.pop_front();
    m_lines.push_back(line);
    ++m_told;
    emit told();
}

void LiveStatus::reportResult(const QString& command, bool ok, const QString& text) {
    tell((ok ? tr("%1    - %2") : tr("%1    - failed: %2")).arg(briefCommand(command), text));
    emit commandFinished(command, ok, text);
}

}  // namespace qs::app

#include "moc_live_status.cpp"
