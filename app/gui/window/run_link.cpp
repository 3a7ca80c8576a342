#include "app/gui/window/run_link.h"

#include <libdeflate.h>
#include <QCoreApplication>
#include <QCryptographicHash>
#include <QFileInfo>
#include <QVersionNumber>

#include "app/backend/simulator/scenario_file.h"
#include "app/common/built_in_scenarios.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/gui/tabs/learn/lesson_progress.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

struct RunLink {
    Q_DECLARE_TR_FUNCTIONS(RunLink)
};

constexpr qsizetype MaxLinkTextBytes = 1 << 20;
constexpr auto LinkEncoding = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

Result<std::string> decompressLink(const QString& data) {
    const QByteArray bytes = QByteArray::fromBase64(data.toLatin1(), LinkEncoding);
    std::string out(MaxLinkTextBytes, '\0');
    std::size_t size = 0;

    // qUncompress() cannot limit the size of its result.
    const std::shared_ptr<libdeflate_decompressor> decompressor(libdeflate_alloc_decompressor(),
                                                                libdeflate_free_decompressor);
    const libdeflate_result status = libdeflate_zlib_decompress(
        decompressor.get(), bytes.data(), static_cast<std::size_t>(bytes.size()), out.data(), out.size(), &size);

    if (status == LIBDEFLATE_INSUFFICIENT_SPACE || data.size() > MaxLinkChars)
        return plainError(RunLink::tr("This link is too large. Ask its author to send the run as a file."));
    if (status != LIBDEFLATE_SUCCESS)
        return plainError(RunLink::tr("This link is damaged or incomplete. Check that you have copied all of it."));
    return out.substr(0, size);
}

Result<scenario::Scenario> readEmbeddedScenario(const QString& version, const QString& data,
                                                const QString& lessonFolder) {
    const QVersionNumber author = QVersionNumber::fromString(version);
    if (author > QVersionNumber::fromString(QLatin1String(QS_VERSION)))
        return plainError(RunLink::tr("This link needs Quorumscope %1, but this is version %2. Reload the page while "
                                      "you are online, or ask the owner of this site to update it.")
                              .arg(abbreviated(author.toString()), QLatin1String(QS_VERSION)));

    const auto text = decompressLink(data);
    QS_TRY(text);
    auto out = scenario::parse(*text, {});
    if (!out) return plainError(RunLink::tr("The scenario in this link is invalid: %1").arg(translated(out.error())));
    if (!backend::isLesson(*out)) return out;

    // The student's progress is stored under the file name.
    const QByteArray hash = QCryptographicHash::hash(QByteArrayView(*text), QCryptographicHash::Sha256).left(6).toHex();
    const QString file = u"%1/lesson-%2.scenario"_s.arg(lessonFolder, QLatin1String(hash));
    QS_TRY(backend::writeScenario(file, toQString(*text)));
    return backend::readScenario(file);
}

Result<scenario::Scenario> readBuiltInScenario(const QString& name) {
    const QString file = builtInScenarioFile(name);
    if (QFileInfo::exists(file)) return backend::readScenario(file);
    return plainError(
        RunLink::tr("There is no lesson or demo named \"%1\". The Learn tab lists them all.").arg(abbreviated(name)));
}

}  // namespace

QString builtInNameOf(const QString& file) {
    const QFileInfo info(file);
    return info.path() == builtInScenarioDirectory() ? info.completeBaseName() : QString();
}

Result<QString> encodeLink(const QString& scenarioText) {
    constexpr qsizetype SizePrefixBytes = 4;  // qCompress() writes the size before the zlib stream.
    const QByteArray text = scenarioText.toUtf8();
    const QByteArray data = qCompress(text.left(MaxLinkTextBytes)).mid(SizePrefixBytes).toBase64(LinkEncoding);
    if (text.size() > MaxLinkTextBytes || data.size() > MaxLinkChars)
        return plainError(
            RunLink::tr("This run is too long for a link. Use File > Save run, and send the file instead."));

    return u"run/%1/%2"_s.arg(QLatin1String(QS_VERSION), QLatin1String(data));
}

Result<QString> encodeLessonLink(const QString& file, std::size_t page) {
    Result<QString> out = builtInNameOf(file);
    if (out->isEmpty()) {
        const auto lesson = backend::readScenario(file);
        out = lesson ? encodeLink(toQString(scenario::format(*lesson))) : lesson.error();
    }

    QS_TRY(out);
    return u"%1/%2"_s.arg(*out).arg(page);
}

Result<ScenarioFile> decodeLink(const QString& fragment, const QString& lessonFolder) {
    const QStringList parts = fragment.left(2 * MaxLinkChars).split(u'/');
    const bool isEmbedded = parts.first() == u"run";
    const auto file = isEmbedded ? readEmbeddedScenario(parts.value(1), parts.value(2), lessonFolder)
                                 : readBuiltInScenario(parts.first());
    QS_TRY(file);
    if (!backend::isLesson(*file)) return ScenarioFile{*file, isEmbedded, 1, file->view ? file->view->branch : 0};

    const auto pageCount = static_cast<int>(scenario::lessonPages(*file).size());
    const QString step = parts.value(isEmbedded ? 3 : 1);
    const int page = step.isEmpty() ? tabs::pageToResume(toQString(file->file), pageCount) : step.toInt();
    if (page < 1 || page > pageCount + 1)
        return plainError(RunLink::tr("This lesson has no step \"%1\".").arg(abbreviated(step)));

    return ScenarioFile{.scenario = *file, .startPage = static_cast<std::size_t>(page)};
}

}  // namespace qs::window
