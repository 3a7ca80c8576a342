#include "app/model/store/text.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <numeric>

#include "engine/base/phrases.h"
#include "engine/trace/text/description.h"

namespace qs::model {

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

QString durationText(VirtualTime span, SmallestUnit smallest) {
    return toQString(describeDuration(span, smallest));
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

QString nodeListText(NodeSet nodes) {
    return toStringList(nodes.nodes()).join(QCoreApplication::translate("Text", ", ", "between the numbers of nodes"));
}

QString nodeListPhrase(NodeSet nodes) {
    const std::vector<NodeId> ids = nodes.nodes();
    if (ids.size() < 2) return nodeListText(nodes);
    const NodeId last = ids.back();
    nodes.erase(last);
    return QCoreApplication::translate("Text", "%1 and %2", "the last two numbers of nodes")
        .arg(nodeListText(nodes), toQString(last));
}

QString timeText(VirtualTime time, std::int64_t startUnixMs) {
    if (startUnixMs == 0) return toQString(time);
    return QDateTime::fromMSecsSinceEpoch(startUnixMs + time.ms()).toString(u"HH:mm:ss.zzz");
}

QString asSentence(const QString& text) {
    QString out = text.trimmed();
    if (out.isEmpty()) return out;
    if (!out.section(u' ', 0, 0).contains(u'.')) out[0] = out.at(0).toUpper();  // do not capitalize a file name
    const QString ends = QStringLiteral(".?!:\u2026\u201d\u3002\uff1f\uff01\uff1a");
    const bool endsWithPath = out.section(u' ', -1).contains(u'/');  // a period would look like part of the path
    if (!endsWithPath && !ends.contains(out.back()))
        out += QCoreApplication::translate("Text", ".", "at the end of a sentence");
    return out;
}

}  // namespace qs::model
