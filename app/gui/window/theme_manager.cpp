#include "app/gui/window/theme_manager.h"

#include <QAction>

namespace qs::window {

using namespace Qt::StringLiterals;

ThemeManager::ThemeManager() : m_system(ui::systemScheme()), m_theme(themeFor(m_system)) {}

void ThemeManager::setTheme(const QString& name) {
    m_name = name == u"light" || name == u"dark" ? name : u"system"_s;
    const ColorScheme chosen = name == u"dark" ? ColorScheme::Dark : ColorScheme::Light;
    m_theme = themeFor(m_name == u"system" ? m_system : chosen);
    ui::applyTheme(m_theme);
    emit themeChanged();
}

QList<std::pair<QString, QString>> ThemeManager::availableThemes() {
    return {{u"system"_s, tr("&System default")}, {u"light"_s, tr("&Light")}, {u"dark"_s, tr("&Dark")}};
}

}  // namespace qs::window

#include "moc_theme_manager.cpp"
