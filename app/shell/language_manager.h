// The language of the window: English, Simplified Chinese or that of the system. Holds the choice, its menu entries and
// the installed translators. Widgets keep their texts until they are built again.
#pragma once

#include <QObject>
#include <QTranslator>

class QMenu;

namespace qs::app {

/// Finds translations although tr() and lupdate 6.4 name their contexts differently. For a class of this namespace,
/// tr() asks for the context `qs::app::NAME`. lupdate writes `NAME`, or `qs::app` where it finds no class.
class AppTranslator : public QTranslator {
    Q_OBJECT
public:
    QString translate(const char* context, const char* text, const char* comment, int count) const override;
};

class LanguageManager : public QObject {
    Q_OBJECT
public:
    /// `name` is "en" or "zh_CN"; any other value selects the language of the system.
    explicit LanguageManager(const QString& name, QObject* parent = nullptr);

    void setLanguage(const QString& name);
    /// The chosen language: "en" or "zh_CN"; empty for the language of the system.
    QString name() const { return m_name; }
    /// Pairs of a name, as setLanguage() takes it, and its menu title. The title of a language is written in that
    /// language.
    static QList<std::pair<QString, QString>> choices();
    void addTo(QMenu& menu);

signals:
    void languageChanged();

private:
    void install();

    QString m_name;
    AppTranslator m_appTranslator;
    QTranslator
        m_qtTranslator;  ///< translates the dialogs of Qt itself; empty where Qt's translations are not installed
};

}  // namespace qs::app
