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

/// Returns nullopt unless the line is "version N".
std::optional<unsigned> declaredVersionOf(const QByteArray& line) {
    const auto words = command::tokenize(line.trimmed().toStdString(), true);
    if (!words || words->size() != 2 || words->front().text != "version") return std::nullopt;

    const unsigned version = toQString(words->back().text).toUInt();
    return version == 0 ? std::nullopt : std::optional(version);
}

/// This precedes the other checks, because a newer file can have any lines.
Result<void> checkAcceptedVersion(const QString& file, const QByteArrayList& lines) {
    constexpr unsigned AcceptedVersion = 1;
    for (const QByteArray& line : lines) {
        const unsigned version = declaredVersionOf(line).value_or(AcceptedVersion);
        if (version <= AcceptedVersion) continue;
        return Error{file.toStdString(),
                     fmt::format("a newer release wrote this file in format version {}, but Quorumscope {} reads only "
                                 "version {}; upgrade Quorumscope",
                                 version, QS_VERSION, AcceptedVersion)};
    }
    return {};
}

QString canonicalLineOf(const std::vector<command::Token>& words) {
    QStringList out;
    for (const command::Token& word : words)
        out << toQString(command::quoteIfNeeded(word.text));
    return out.join(u' ');
}

/// Replaces the finding in the line, and keeps the comment after it.
QByteArray withReplacement(const QByteArray& line, const std::map<QString, QString>& replacements) {
    const auto findingIn = [](const QByteArray& text) {
        const auto words = command::tokenize(text.trimmed().toStdString(), true);
        return words ? canonicalLineOf(*words) : QString();
    };
    const auto replacement = replacements.find(findingIn(line));
    if (replacement == replacements.end()) return line;

    // A # can also be part of a word.
    qsizetype comment = line.indexOf('#');
    while (comment >= 0 && findingIn(line.first(comment)) != replacement->first)
        comment = line.indexOf('#', comment + 1);
    return replacement->second.toUtf8() + (comment < 0 ? QByteArray() : QByteArray("  " + line.sliced(comment)));
}

}  // namespace

Result<QStringList> readAcceptedFindings(const QString& file) {
    const auto text = readOrCreateText(file);
    QS_TRY(text);

    const QByteArrayList lines = QByteArray::fromStdString(*text).split('\n');
    QS_TRY(checkAcceptedVersion(file, lines));

    QStringList out;
    for (int number = 0; const QByteArray& line : lines) {
        ++number;
        const auto words = command::tokenize(line.trimmed().toStdString(), true);
        if ((words && words->empty()) || declaredVersionOf(line)) continue;
        if (!words || !isValidLine(*words))
            return Error{fmt::format("{}:{}", file.toStdString(), number),
                         "expected a line such as: applied-twice response-lost setData /counter \"/counter = 2\""};

        out << canonicalLineOf(*words);
    }
    return out;
}

Result<void> addAcceptedFindings(const QString& file, const QStringList& lines,
                                 const std::map<QString, QString>& replacements) {
    constexpr int LockTimeoutMs = 1000;
    QLockFile lock(file + QStringLiteral(".lock"));  // Several shards can finish at the same time.
    if (!lock.tryLock(LockTimeoutMs) && lock.error() == QLockFile::LockFailedError)
        return Error{file.toStdString(), "another process is changing the file"};

    const auto known = readAcceptedFindings(file);
    QS_TRY(known);
    const auto before = readOrCreateText(file);
    QS_TRY(before);

    QByteArrayList kept = QByteArray::fromStdString(*before).split('\n');
    for (QByteArray& line : kept)
        line = withReplacement(line, replacements);

    std::string text = kept.join('\n').toStdString();
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    for (const QString& line : std::set(lines.begin(), lines.end()))
        if (!known->contains(line)) text += line.toStdString() + '\n';
    return saveFile(file, text);
}

}  // namespace qs::testing
