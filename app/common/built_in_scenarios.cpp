#include "app/common/built_in_scenarios.h"

#include <QDir>
#include <QFile>

namespace qs {

QString builtInScenarioDirectory() {
    return QStringLiteral(":/scenarios");
}

QString builtInScenarioFile(const QString& name) {
    return QStringLiteral("%1/%2.scenario").arg(builtInScenarioDirectory(), name);
}

QHash<QString, QString> searchKeywords() {
    const QDir directory(builtInScenarioDirectory());
    QFile file(directory.filePath(QStringLiteral("search.txt")));
    QHash<QString, QString> out;
    if (!file.open(QIODevice::ReadOnly)) return out;

    for (const QString& line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        if (line.startsWith(u'#')) continue;
        out.insert(builtInScenarioFile(line.section(u' ', 0, 0)), line.section(u' ', 1));
    }
    return out;
}

}  // namespace qs
