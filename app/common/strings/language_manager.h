// Installs the translators of the UI language, which is English, Simplified Chinese or the system default. Widgets
// translate their text when they are created, so the language is fixed while they exist.
#pragma once

#include <QObject>
#include <QTranslator>

namespace qs {

/// A translator that works around a context name mismatch between tr() and lupdate 6.4. tr() looks up a context such as
/// `qs::views::NAME`, but lupdate writes `NAME` or `views::NAME`.
class AppTranslator : public QTranslator {
    Q_OBJECT
public:
    QString translate(const char* context, const char* text, const char* comment, int count) const override;
};

class LanguageManager : public QObject {
    Q_OBJECT
public:
    /// `name` is "en" or "zh_CN". Any other value selects the system language.
    explicit LanguageManager(const QString& name, QObject* parent = nullptr);

    /// Returns "en" or "zh_CN", or an empty string for the system language.
    QString languageName() const { return m_name; }
    /// Returns (name, menu title) pairs. Each language's title is written in that language.
    static QList<std::pair<QString, QString>> availableLanguages();

private:
    const QString m_name;
    AppTranslator m_appTranslator;
    /// Translates Qt's built-in dialogs. It stays empty if Qt's translation files are not installed.
    QTranslator m_qtTranslator;
};

/// Returns the option that makes a command use the UI language.
QStringList languageArguments();

}  // namespace qs
