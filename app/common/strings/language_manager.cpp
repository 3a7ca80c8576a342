#include "app/common/strings/language_manager.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <string_view>

namespace qs {

using namespace Qt::StringLiterals;

QString AppTranslator::translate(const char* context, const char* text, const char* comment, int count) const {
    QString out = QTranslator::translate(context, text, comment, count);
    const std::size_t separator = std::string_view(context).find("::");
    if (!out.isNull() || separator == std::string_view::npos) return out;
    return translate(context + separator + 2, text, comment, count);
}

LanguageManager::LanguageManager(const QString& name, QObject* parent)
    : QObject(parent), m_name(name == u"en" || name == u"zh_CN" ? name : QString()) {
    const QLocale locale = m_name.isEmpty() ? QLocale::system() : QLocale(m_name);
    QLocale::setDefault(locale);

    // English is the fallback for every other language. Its translation file holds the plural forms.
    for (const QLocale& each : {locale, QLocale(QLocale::English)}) {
        if (!m_appTranslator.load(each, u"quorumscope"_s, u"_"_s, u":/translations"_s)) continue;
        QCoreApplication::installTranslator(&m_appTranslator);
        break;
    }

    for (const QString& folder : {u":/translations"_s, QLibraryInfo::path(QLibraryInfo::TranslationsPath)}) {
        if (!m_qtTranslator.load(locale, u"qtbase"_s, u"_"_s, folder)) continue;
        QCoreApplication::installTranslator(&m_qtTranslator);
        break;
    }
}

QList<std::pair<QString, QString>> LanguageManager::availableLanguages() {
    return {{QString(), tr("&System default")}, {u"en"_s, u"&English"_s}, {u"zh_CN"_s, u"简体中文(&C)"_s}};
}

QStringList languageArguments() {
    return {u"--language"_s, QLocale().language() == QLocale::Chinese ? u"zh_CN"_s : u"en"_s};
}

}  // namespace qs

#include "moc_language_manager.cpp"
