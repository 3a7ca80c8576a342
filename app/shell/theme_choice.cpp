#include "app/shell/theme_choice.h"

#include <QAction>
#include <QActionGroup>
#include <QMenu>

namespace qs::app {

using namespace Qt::StringLiterals;

ThemeChoice::ThemeChoice(QObject* parent) : QObject(parent), m_system(systemScheme()), m_theme(themeFor(m_system)) {}

void ThemeChoice::choose(const QString& name) {
    m_name = name == u"light" || name == u"dark" ? name : u"system"_s;
    const Scheme chosen = name == u"dark" ? Scheme::Dark : Scheme::Light;
    m_theme = themeFor(m_name == u"system" ? m_system : chosen);
    applyTheme(m_theme);
    emit themeChanged(m_theme);
}

QList<std::pair<QString, QString>> ThemeChoice::choices() {
    return {{u"system"_s, tr("&System default")}, {u"light"_s, tr("&Light")}, {u"dark"_s, tr("&Dark")}};
}

void ThemeChoice::addTo(QMenu& menu) {
    auto* group = new QActionGroup(&menu);
    for (const auto& [name, title] : choices()) {
        QAction* action = menu.addAction(title, this, [this, name = name] { choose(name); });
        action->setCheckable(true);
        const auto refresh = [this, action, name = name] { action->setChecked(name == this->name()); };
        group->addAction(action);
        connect(this, &ThemeChoice::themeChanged, action, refresh);
        refresh();
    }
}

}  // namespace qs::app

#include "moc_theme_choice.cpp"
