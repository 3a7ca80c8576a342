#include "app/gui/window/preferences.h"

#include <QSettings>
#include <QVariant>
#include <utility>

#include "app/common/clients.h"
#include "app/gui/tabs/start/ensemble_options.h"

namespace qs::window {

namespace {

constexpr QLatin1StringView MotionKey("window/reducedMotion");
constexpr QLatin1StringView LanguageKey("window/language");
constexpr QLatin1StringView AskKey("window/askBeforeStopping");
constexpr QLatin1StringView PortKey("ensemble/clientPort");
constexpr QLatin1StringView MemoryKey("history/memoryMiB");
constexpr QLatin1StringView DiskKey("history/diskMiB");

}  // namespace

Preferences::Preferences() {
    const QSettings settings;
    m_reducedMotion = settings.value(MotionKey, false).toBool();
    m_askBeforeStopping = settings.value(AskKey, true).toBool();

    const quint16 defaultPort = tabs::EnsembleOptions{}.clientPort;
    const uint stored = settings.value(PortKey, defaultPort).toUInt();
    m_clientPort = stored >= 1 && stored <= MaxPort ? static_cast<quint16>(stored) : defaultPort;

    const auto readLimit = [&](QLatin1StringView key, int HistoryLimits::*limit) {
        const int value = settings.value(key).toInt();
        if (value >= MinHistoryLimits.*limit && value <= MaxHistoryMiB) m_historyLimits.*limit = value;
    };
    readLimit(MemoryKey, &HistoryLimits::memoryMiB);
    readLimit(DiskKey, &HistoryLimits::diskMiB);
}

void Preferences::saveSetting(const QString& key, const QVariant& value) {
    QSettings().setValue(key, value);
    emit changed();
}

QString Preferences::language() {
    return QSettings().value(LanguageKey).toString();
}

void Preferences::setLanguage(const QString& name) {
    QSettings().setValue(LanguageKey, name);
}

void Preferences::setReducedMotion(bool on) {
    if (std::exchange(m_reducedMotion, on) != on) saveSetting(MotionKey, on);
}

void Preferences::setConfirmBeforeStoppingCluster(bool on) {
    if (std::exchange(m_askBeforeStopping, on) != on) saveSetting(AskKey, on);
}

void Preferences::setHistoryLimits(const HistoryLimits& limits) {
    const HistoryLimits before = std::exchange(m_historyLimits, limits);
    if (before.memoryMiB != limits.memoryMiB) saveSetting(MemoryKey, limits.memoryMiB);
    if (before.diskMiB != limits.diskMiB) saveSetting(DiskKey, limits.diskMiB);
}

void Preferences::setClientPort(quint16 port) {
    if (std::exchange(m_clientPort, port) != port) saveSetting(PortKey, uint{port});
}

}  // namespace qs::window

#include "moc_preferences.cpp"
