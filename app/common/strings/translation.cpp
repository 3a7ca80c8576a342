#include "app/common/strings/translation.h"

#include <QCoreApplication>
#include <QLocale>
#include <numeric>

#include "app/common/strings/to_qstring.h"
#include "engine/base/phrases.h"
#include "engine/trace/text/description.h"

namespace qs {

QString translated(const BilingualText& bilingual) {
    return toQString(QLocale().name() == QStringLiteral("zh_CN") ? bilingual.chineseOrEnglish() : bilingual.text);
}

QString translated(const Text& text) {
    if (text.phrase == Phrase::None) return toQString(text.english);

    std::vector<QString> parts;
    parts.reserve(text.parts.size());
    for (const Text& part : text.parts)
        parts.push_back(translated(part));
    return substituteArgs(QCoreApplication::translate("Phrases", englishTemplate(text.phrase)), parts);
}

QString translated(const trace::Description& description) {
    std::vector<QString> arguments;
    arguments.reserve(description.arguments.size());
    for (const trace::Description& argument : description.arguments)
        arguments.push_back(translated(argument));
    if (!description.pattern) return std::accumulate(arguments.begin(), arguments.end(), translated(description.text));

    const int count = description.pluralCount ? static_cast<int>(*description.pluralCount) : -1;
    QString pattern = QCoreApplication::translate("Trace", description.pattern, nullptr, count);
    // The English translation file has no entries for these patterns, so expand "(s)" here in the same way as
    // trace::trPlural().
    if (description.pluralCount) pattern.replace(QLatin1String("(s)"), QLatin1String(count == 1 ? "" : "s"));
    return substituteArgs(pattern, arguments);
}

QString translated(const Error& error) {
    if (error.location.empty()) return translated(error.text);
    return QCoreApplication::translate("Text", "%1: %2").arg(translated(error.location), translated(error.text));
}

QString substituteArgs(const QString& pattern, const std::vector<QString>& parts) {
    QString out;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        const int number = pattern[i] == u'%' && i + 1 < pattern.size() ? pattern[i + 1].digitValue() : -1;
        if (number < 1 || static_cast<std::size_t>(number) > parts.size()) {
            out += pattern[i];
            continue;
        }

        out += parts[static_cast<std::size_t>(number) - 1];
        ++i;
    }
    return out;
}

}  // namespace qs
