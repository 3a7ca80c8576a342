// Manages the color theme (light, dark or the system default) and the resulting Theme for custom-painted widgets.
#pragma once

#include <QObject>

#include "app/gui/ui/style/theme.h"

namespace qs::window {

class ThemeManager : public QObject {
    Q_OBJECT
public:
    /// Requires: no theme has been applied yet, because the constructor reads the system palette.
    ThemeManager();

    /// Applies the theme to the application and emits themeChanged(). `name` is "system", "light" or "dark". Any other
    /// value is treated as "system".
    void setTheme(const QString& name);
    QString themeName() const { return m_name; }
    const Theme& theme() const { return m_theme; }
    /// Returns (name, menu title) pairs, with titles in the current language.
    static QList<std::pair<QString, QString>> availableThemes();

signals:
    void themeChanged();

private:
    const ColorScheme m_system;
    QString m_name = QStringLiteral("system");
    Theme m_theme;
};

}  // namespace qs::window
