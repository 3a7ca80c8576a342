#include "app/gui/window/settings_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QRegularExpression>
#include <QSpinBox>
#include <limits>

#include "app/common/strings/language_manager.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/disconnect_children.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/theme_manager.h"
#include "engine/base/platform/platform.h"

namespace qs::window {

using namespace Qt::StringLiterals;

SettingsDialog::SettingsDialog(Preferences& preferences, ThemeManager& theme, LanguageManager& language,
                               QWidget* parent)
    : QDialog(parent),
      m_preferences(preferences),
      m_theme(theme),
      m_language(language),
      m_themes(makeComboBox(ThemeManager::availableThemes(), u"settingsTheme"_s, tr("Theme"))),
      m_languages(makeComboBox(LanguageManager::availableLanguages(), u"settingsLanguage"_s, tr("Language"))),
      m_motion(ui::named(new QCheckBox(tr("Reduced &motion"), this), u"settingsMotion"_s)),
      m_ask(ui::named(new QCheckBox(tr("&Ask before stopping a local cluster"), this), u"settingsAsk"_s)),
      m_port(ui::named(new QSpinBox(this), u"settingsPort"_s)) {
    setWindowTitle(tr("Settings"));
    m_motion->setToolTip(tr("Show messages without movement or pulsing"));
    m_port->setRange(1, std::numeric_limits<quint16>::max());
    m_port->setAccessibleName(tr("First client port"));
    m_port->setToolTip(
        tr("Client port for node 1 of the next ensemble you start. The other nodes use consecutive ports. The "
           "--port option overrides this setting."));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    auto* form = new QFormLayout(this);
    form->addRow(tr("&Theme"), m_themes);
    form->addRow(tr("&Language"), m_languages);
    form->addRow(m_motion);

    form->addRow(m_ask);
    form->addRow(tr("First client &port"), m_port);

    form->addRow(tr("Memory &budget"),
                 makeLimitBox(&HistoryLimits::memoryMiB, u"settingsMemory"_s,
                              tr("History that does not fit in this budget is moved to a temporary file.")));
    form->addRow(tr("&Disk quota for history"),
                 makeLimitBox(&HistoryLimits::diskMiB, u"settingsDisk"_s,
                              tr("When the history of a run exceeds this quota, its oldest part is dropped.")));

    form->addRow(buttons);
    form->setRowVisible(m_ask, platform::HasLocalClusters);
    form->setRowVisible(m_port, platform::HasLocalClusters);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_themes, &QComboBox::activated, this, [this] { m_theme.setTheme(m_themes->currentData().toString()); });
    connect(m_motion, &QCheckBox::toggled, &m_preferences, &Preferences::setReducedMotion);
    connect(m_ask, &QCheckBox::toggled, &m_preferences, &Preferences::setConfirmBeforeStoppingCluster);
    connect(m_port, &QSpinBox::valueChanged, &m_preferences,
            [this](int port) { m_preferences.setClientPort(static_cast<quint16>(port)); });
    connect(m_languages, &QComboBox::activated, this,
            [this] { m_language.setLanguage(m_languages->currentData().toString()); });
    connect(&m_preferences, &Preferences::changed, this, &SettingsDialog::refresh);
    connect(&m_theme, &ThemeManager::themeChanged, this, &SettingsDialog::refresh);
    refresh();
}

SettingsDialog::~SettingsDialog() {
    ui::disconnectChildren(*this);
}

QComboBox* SettingsDialog::makeComboBox(const QList<std::pair<QString, QString>>& choices, const QString& name,
                                        const QString& label) {
    auto* box = new QComboBox(this);

    // Combo boxes do not show mnemonics, so remove the ampersand and any parentheses around it.
    static const QRegularExpression bracket(u"\\(&\\w\\)"_s);
    for (const auto& [value, title] : choices)
        box->addItem(QString(title).remove(bracket).remove(u'&'), value);

    box->setObjectName(name);
    box->setAccessibleName(label);
    return box;
}

/// The limit applies only when editing ends, because a half-typed quota would drop history.
QSpinBox* SettingsDialog::makeLimitBox(int HistoryLimits::*limit, const QString& name, const QString& toolTip) {
    constexpr int StepMiB = 50;
    auto* box = ui::named(new QSpinBox(this), name);
    box->setToolTip(toolTip);
    box->setRange(Preferences::MinHistoryLimits.*limit, Preferences::MaxHistoryMiB);
    box->setSingleStep(StepMiB);
    box->setSuffix(tr(" MB"));
    box->setKeyboardTracking(false);
    box->setValue(m_preferences.historyLimits().*limit);

    connect(box, &QSpinBox::valueChanged, this, [this, limit](int value) {
        HistoryLimits limits = m_preferences.historyLimits();
        limits.*limit = value;
        m_preferences.setHistoryLimits(limits);
    });
    return box;
}

void SettingsDialog::refresh() {
    m_themes->setCurrentIndex(m_themes->findData(m_theme.themeName()));
    m_languages->setCurrentIndex(m_languages->findData(m_language.languageName()));
    m_motion->setChecked(m_preferences.reducedMotion());
    m_ask->setChecked(m_preferences.confirmBeforeStoppingCluster());
    if (m_port->value() != m_preferences.clientPort()) m_port->setValue(m_preferences.clientPort());
}

}  // namespace qs::window

#include "moc_settings_dialog.cpp"
