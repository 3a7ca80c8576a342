// The colour theme: light, dark or that of the system. Holds the choice, its menu entries and the resulting theme for
// widgets that paint themselves.
#pragma once

#include <QObject>

#include "app/ui/style/theme.h"

class QMenu;

namespace qs::app {

class ThemeManager : public QObject {
    Q_OBJECT
public:
    /// Requires: no theme has been applied yet, because the constructor reads the palette of the system.
    explicit ThemeManager(QObject* parent = nullptr);

    /// Applies the theme to the application and emits themeChanged().
    /// `name` is "system", "light" or "dark"; any other value counts as "system".
    void setTheme(const QString& name);
    QString name() const { return m_name; }
    const Theme& theme() const { return m_theme; }
    /// Pairs of a name, as setTheme() takes it, and its menu title in the present language.
    static QList<std::pair<QString, QString>> choices();
    void addTo(QMenu& menu);

signals:
    void themeChanged(const qs::app::Theme& theme);

private:
    const Scheme m_system;
    QString m_name = QStringLiteral("system");
    Theme m_theme;
};

}  // namespace qs::app
