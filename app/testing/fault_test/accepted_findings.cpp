#include "app/testing/fault_test/accepted_findings.h"

#include <QFileInfo>
#include <QLockFile>

#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "app/testing/fault_test/fault_plan.h"
#include "app/testing/fault_test/judgment.h"
#include "engine/base/enum_names.h"
#include "engine/base/format.h"
#include "engine/base/io/read_text.h"
#include "engine/trace/command/tokens.h"

namespace qs::testing {

namespace {

Result<std::string> readOrCreateText(const QString& file) {
    if (QFileInfo::exists(file)) return io::readText(nativePath(file), io::MaxConfigBytes);
    return std::string("# Accepted findings of quorumscope fault-test: SYMPTOM FAULT OPERATION PATH [DAMAGE]\n");
}

bool isValidLine(const std::vector<command::Token>& words) {
    if (words.size() < 3 || !parseEnum<Symptom>(words[0].text) || !parseEnum<RequestFault>(words[1].text)) return false;

    const std::size_t countWithoutDamage = isMoment(words[2].text) ? 3 : 4;
    return words.size() == countWithoutDamage || words.size() == countWithoutDamage + 1;
}

}  // namespace

Result<QStringList> readAcceptedFindings(const QString& file) {
    const auto text = readOrCreateText(file);
    QS_TRY(text);

    QStringList out;
    for (int number = 0; const QByteArray& line : QByteArray::fromStdString(*text).split('\n')) {
        ++number;
        const auto words = command::tokenize(line.trimmed().toStdString(), true);
        if (words && words->empty()) continue;
        if (!words || !isValidLine(*words))
            return Error{fmt::format("{}:{}", file.toStdString(), number),
                         "expected a line such as: applied-twice response-lost setData /counter \"/counter = 2\""};

        QStringList canonical;
        for (const command::Token& word : *words)
            canonical << toQString(command::quoteIfNeeded(word.text));
        out << canonical.join(u' ');
    }
    return out;
}

Result<void> addAcceptedFindings(const QString& file, const QStringList& lines) {
    constexpr int LockTimeoutMs = 1000;
    QLockFile lock(file + QStringLiteral(".lock"));  // Several shards can finish at the same time.
    if (!lock.tryLock(LockTimeoutMs) && lock.error() == QLockFile::LockFailedError)
        return Error{file.toStdString(), "another process is changing the file"};

    const auto known = readAcceptedFindings(file);
    QS_TRY(known);
    const auto before = readOrCreateText(file);
    QS_TRY(before);

    std::string text = *before;
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    for (const QString& line : std::set(lines.begin(), lines.end()))
        if (!known->contains(line)) text += line.toStdString() + '\n';
    return saveFile(file, text);
}

}  // namespace qs::testing
