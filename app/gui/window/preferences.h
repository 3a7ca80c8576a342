// The user's persistent settings, except the theme (see ThemeManager). The menus and the settings dialog share one
// instance. Changes are saved immediately.
#pragma once

#include <QObject>

#include "app/common/history_extent.h"

namespace qs::window {

/// The key of the main window's geometry in QSettings.
inline constexpr QLatin1StringView WindowGeometryKey("window/geometry");

class Preferences : public QObject {
    Q_OBJECT
public:
    Preferences();

    /// Returns whether the topology view shows message counts instead of moving messages, and skips layout animations.
    bool reducedMotion() const { return m_reducedMotion; }
    void setReducedMotion(bool on);
    /// Returns whether to ask for confirmation before stopping a local cluster.
    bool confirmBeforeStoppingCluster() const { return m_askBeforeStopping; }
    void setConfirmBeforeStoppingCluster(bool on);
    /// Returns the client port of replica 1, from 1 to 65535. The --port option overrides it.
    quint16 clientPort() const { return m_clientPort; }
    void setClientPort(quint16 port);

    /// Returns the name of the language for the next start, as LanguageManager takes it.
    static QString language();
    static void setLanguage(const QString& name);

    const HistoryLimits& historyLimits() const { return m_historyLimits; }
    void setHistoryLimits(const HistoryLimits& limits);
    static constexpr HistoryLimits MinHistoryLimits{150, 16};
    static constexpr int MaxHistoryMiB = 1 << 20;

signals:
    void changed();

private:
    void saveSetting(const QString& key, const QVariant& value);

    bool m_reducedMotion;
    bool m_askBeforeStopping;
    quint16 m_clientPort;
    HistoryLimits m_historyLimits;
};

}  // namespace qs::window
