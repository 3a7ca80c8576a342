#include "app/cli/scenario_argument.h"

#include <QDir>
#include <QFileInfo>
#include <algorithm>

#include "app/common/built_in_scenarios.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the name of the built-in scenario whose start and end match most of `typed`, or an empty string.
QString similarScenarioName(const QString& typed) {
    QString out;
    qsizetype best = typed.size() * 2 / 3;
    for (const QString& file : QDir(builtInScenarioDirectory()).entryList(QStringList{u"*.scenario"_s})) {
        const QString name = file.section(u'.', 0, 0);
        const auto head = std::mismatch(typed.begin(), typed.end(), name.begin(), name.end()).first;
        const auto tail = std::mismatch(typed.rbegin(), typed.rend(), name.rbegin(), name.rend()).first;
        const qsizetype matching = (head - typed.begin()) + (tail - typed.rbegin());
        if (matching <= best) continue;

        best = matching;
        out = name;
    }
    return out;
}

}  // namespace

QString resolveScenario(const QString& typed) {
    const QString builtIn = builtInScenarioFile(typed);
    return !QFileInfo::exists(typed) && QFileInfo::exists(builtIn) ? builtIn : typed;
}

bool isUnknownWord(const QString& path) {
    const bool isWord = !path.isEmpty() && path != u"-" && !path.contains(u'.') && !path.contains(u'/');
    return isWord && !QFileInfo::exists(path);
}

Result<void> checkScenarioName(const QString& path, const std::string& otherKinds) {
    if (!isUnknownWord(path)) return {};

    const QString similar = similarScenarioName(path.toLower().replace(u'-', u'_'));
    const QString hint = similar.isEmpty() ? u"see 'quorumscope --help'"_s : u"did you mean '%1'?"_s.arg(similar);
    return Error{path.toStdString(), "no such " + otherKinds + " or built-in scenario; " + hint.toStdString()};
}

}  // namespace qs::cli
