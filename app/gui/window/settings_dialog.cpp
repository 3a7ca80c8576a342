#include "app/gui/window/settings_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QRegularExpression>
#include <QSpinBox>
#include <limits>

#include "app/common/strings/language_manager.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/disconnect_children.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/window/preferences.h"
#include "app/gui/window/theme_manager.h"
#include "engine/base/platform/platform.h"

namespace qs::window {

using namespace Qt::StringLiterals;

SettingsDialog::SettingsDialog(Preferences& preferences, ThemeManager& theme, const LanguageManager& language,
                               QWidget* parent)
    : FormDialog(tr("Settings"), {}, parent),
      m_preferences(preferences),
      m_theme(theme),
      m_language(language),
      m_themes(makeComboBox(ThemeManager::availableThemes(), u"settingsTheme"_s, tr("Theme"))),
      m_languages(makeComboBox(LanguageManager::availableLanguages(), u"settingsLanguage"_s, tr("Language"))),
      m_restartNotice(new ui::Notice(u"settingsRestartNotice"_s, this)),
      m_reducedMotion(ui::named(new QCheckBox(tr("Reduced &motion"), this), u"settingsMotion"_s)),
      m_askBeforeStopping(
          ui::named(new QCheckBox(tr("&Ask before quitting stops a local cluster"), this), u"settingsAsk"_s)),
      m_port(ui::named(new QSpinBox(this), u"settingsPort"_s)) {
    m_reducedMotion->setToolTip(tr("Show messages without movement or pulsing"));

    m_languages->setCurrentIndex(m_languages->findData(language.languageName()));
    m_restartNotice->setMessage(tr("The language changes when Quorumscope starts again."));
    connect(m_restartNotice->addButton(u"settingsRestart"_s, tr("Restart now")), &QAbstractButton::clicked, this,
            &SettingsDialog::restartRequested);

    m_port->setRange(1, std::numeric_limits<quint16>::max());
    m_port->setAccessibleName(tr("First client port"));
    m_port->setToolTip(
        tr("Client port for node 1 of the next ensemble you start. The other nodes use consecutive ports. The "
           "--port option overrides this setting."));

    createForm();
    connectControls();
    refresh();
}

SettingsDialog::~SettingsDialog() {
    ui::disconnectChildren(*this);
}

void SettingsDialog::createForm() {
    m_form->addRow(tr("&Theme"), m_themes);
    m_form->addRow(tr("&Language"), m_languages);
    m_form->addRow(m_restartNotice);
    m_form->setRowVisible(m_restartNotice, false);
    m_form->addRow({}, m_reducedMotion);

    m_form->addRow({}, m_askBeforeStopping);
    m_form->addRow(tr("First client &port"), m_port);
    m_form->setRowVisible(m_askBeforeStopping, platform::HasLocalClusters);
    m_form->setRowVisible(m_port, platform::HasLocalClusters);

    m_form->addRow(tr("Memory &budget"),
                   makeLimitBox(&HistoryLimits::memoryMiB, u"settingsMemory"_s,
                                tr("History that does not fit in this budget is moved to a temporary file.")));
    m_form->addRow(tr("&Disk quota for history"),
                   makeLimitBox(&HistoryLimits::diskMiB, u"settingsDisk"_s,
                                tr("When the history of a run exceeds this quota, its oldest part is dropped.")));
}

/// Applies each change at once, and shows the changes that are made elsewhere.
void SettingsDialog::connectControls() {
    connect(m_themes, &QComboBox::activated, this, [this] { m_theme.setTheme(m_themes->currentData().toString()); });
    connect(m_languages, &QComboBox::activated, this, &SettingsDialog::chooseLanguage);

    connect(m_reducedMotion, &QCheckBox::toggled, &m_preferences, &Preferences::setReducedMotion);
    connect(m_askBeforeStopping, &QCheckBox::toggled, &m_preferences, &Preferences::setConfirmBeforeStoppingCluster);
    connect(m_port, &QSpinBox::valueChanged, &m_preferences,
            [this](int port) { m_preferences.setClientPort(static_cast<quint16>(port)); });

    connect(&m_preferences, &Preferences::changed, this, &SettingsDialog::refresh);
    connect(&m_theme, &ThemeManager::themeChanged, this, &SettingsDialog::refresh);
}

void SettingsDialog::chooseLanguage() {
    const QString name = m_languages->currentData().toString();
    Preferences::setLanguage(name);
    m_form->setRowVisible(m_restartNotice, name != m_language.languageName());
}

QComboBox* SettingsDialog::makeComboBox(const QList<std::pair<QString, QString>>& choices, const QString& name,
                                        const QString& label) {
    auto* box = ui::named(new QComboBox(this), name);
    box->setAccessibleName(label);

    // Combo boxes do not show mnemonics, so remove the ampersand and any parentheses around it.
    static const QRegularExpression bracket(u"\\(&\\w\\)"_s);
    for (const auto& [value, title] : choices)
        box->addItem(QString(title).remove(bracket).remove(u'&'), value);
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
    m_reducedMotion->setChecked(m_preferences.reducedMotion());
    m_askBeforeStopping->setChecked(m_preferences.confirmBeforeStoppingCluster());
    if (m_port->value() != m_preferences.clientPort()) m_port->setValue(m_preferences.clientPort());
}

}  // namespace qs::window

#include "moc_settings_dialog.cpp"
