#include "app/gui/tabs/debug/fault_test/lock_example.h"

#include <QDir>
#include <QStandardPaths>

#include "app/common/save_file.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

const QString ExampleInterpreter = u"python3"_s;
const QString ExampleFile = u"lock_holder.py"_s;

}  // namespace

QString exampleSource() {
    QFile file(u":/examples/"_s + ExampleFile);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

bool canRunExample() {
    return !QStandardPaths::findExecutable(ExampleInterpreter).isEmpty();
}

Result<void> saveExample(const QString& directory) {
    const QString file = QDir(directory).filePath(ExampleFile);
    if (QFile::exists(file)) return {};
    return saveFile(file, exampleSource().toUtf8());
}

QStringList exampleArguments(ExampleVariant variant) {
    QStringList out{u"fault-test"_s};
    out << u"--instances"_s << u"2"_s;
    out << u"--is-leader"_s << uR"(test -e "$QUORUMSCOPE_RUN_DIR/$QUORUMSCOPE_INSTANCE")"_s;
    out << u"--only"_s << u"leader"_s;
    out << u"--faults"_s << u"crash,isolate"_s;
    out << u"--observe"_s << u"500ms"_s;
    out << u"--"_s << ExampleInterpreter << ExampleFile;
    if (variant == ExampleVariant::Corrected) out << u"--corrected"_s;
    return out;
}

}  // namespace qs::tabs
