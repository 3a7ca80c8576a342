// The settings dialog for the theme, language and Preferences. Changes apply immediately, except that the client port
// takes effect for the next ensemble. The language takes effect at the next start, so the dialog offers to restart.
#pragma once

#include "app/common/history_extent.h"
#include "app/gui/ui/widgets/form_dialog.h"

class QCheckBox;
class QComboBox;
class QSpinBox;

namespace qs {
class LanguageManager;
}

namespace qs::window {

class Preferences;
class ThemeManager;

class SettingsDialog : public ui::FormDialog {
    Q_OBJECT
public:
    SettingsDialog(Preferences& preferences, ThemeManager& theme, const LanguageManager& language,
                   QWidget* parent = nullptr);
    ~SettingsDialog() override;

signals:
    void restartRequested();

private:
    void chooseLanguage();
    void createForm();
    void connectControls();
    QComboBox* makeComboBox(const QList<std::pair<QString, QString>>& choices, const QString& name,
                            const QString& label);
    QSpinBox* makeLimitBox(int HistoryLimits::*limit, const QString& name, const QString& toolTip);
    void refresh();

    Preferences& m_preferences;
    ThemeManager& m_theme;
    const LanguageManager& m_language;
    QComboBox* m_themes;
    QComboBox* m_languages;
    ui::Notice* m_restartNotice;
    QCheckBox* m_reducedMotion;
    QCheckBox* m_askBeforeStopping;
    QSpinBox* m_port;
};

}  // namespace qs::window
