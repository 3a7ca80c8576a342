#include "app/backend/recording_files/recording_files.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryFile>
#include <filesystem>
#include <mutex>

#include "app/common/save_file.h"
#include "app/common/strings/plain_error.h"
#include "engine/base/io/output_file.h"
#include "engine/invariants/checker.h"

namespace qs::backend {

namespace {

class DiskFile final : public trace::RecordingFile {
public:
    /// Requires: `file` is open. `name` is its path, or the directory of a file without a name.
    DiskFile(std::unique_ptr<QFile> file, const QString& name, FileOwnership ownership)
        : m_file(std::move(file)), m_name(name), m_ownership(ownership), m_size(m_file->size()) {
        m_file->moveToThread(nullptr);  // Any thread may destroy the file.
    }

    std::uint64_t size() const override {
        const std::lock_guard lock(m_mutex);
        return static_cast<std::uint64_t>(m_size);
    }

    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        const std::lock_guard lock(m_mutex);
        if (!m_file->seek(static_cast<qint64>(offset))) return lastError();

        std::string out(count, '\0');
        const qint64 length = m_file->read(out.data(), static_cast<qint64>(count));
        if (length < 0) return lastError();
        out.resize(static_cast<std::size_t>(length));
        return out;
    }

    Result<void> append(std::string_view bytes) override {
        const std::lock_guard lock(m_mutex);
        if (m_ownership == FileOwnership::Borrowed && freeBytesIn(m_name) < bytes.size() + ReservedDiskBytes)
            return Error{m_name.toStdString(), "the disk is almost full"};
        if (!m_file->seek(m_size)) return lastError();

        for (std::size_t offset = 0; offset < bytes.size(); offset += SyncIntervalBytes)
            QS_TRY(write(bytes.substr(offset, SyncIntervalBytes)));
        m_size += static_cast<qint64>(bytes.size());
        return {};
    }

    void discard() override {
        if (m_ownership == FileOwnership::Owned) QFile::remove(m_name);
    }

private:
    /// A history shares its disk with the servers. If the kernel wrote hundreds of megabytes back at once, their fsyncs
    /// would have to wait.
    static constexpr std::size_t SyncIntervalBytes = 2UZ << 20U;

    Result<void> write(std::string_view bytes) {
        const auto length = static_cast<qint64>(bytes.size());
        if (m_file->write(bytes.data(), length) != length || !m_file->flush()) return lastError();

        m_unsyncedBytes += bytes.size();
        if (m_ownership == FileOwnership::Owned && m_unsyncedBytes >= SyncIntervalBytes) {
            m_unsyncedBytes = 0;
            io::syncPath(nativePath(m_name));
        }
        return {};
    }
    Error lastError() const { return {m_name.toStdString(), m_file->errorString().toStdString()}; }

    mutable std::mutex m_mutex;
    const std::unique_ptr<QFile> m_file;
    const QString m_name;
    const FileOwnership m_ownership;
    qint64 m_size;
    std::size_t m_unsyncedBytes = 0;
};

Result<trace::RecordingFilePtr> createTemporaryFile(const QString& directory) {
    QDir().mkpath(directory);
    auto temporary = std::make_unique<QTemporaryFile>(directory + QStringLiteral("/history-XXXXXX"));
    if (!temporary->open()) return fileError(directory, temporary->errorString());

    temporary->setAutoRemove(false);
    QFile::remove(temporary->fileName());
    return trace::RecordingFilePtr(
        std::make_shared<DiskFile>(std::move(temporary), directory, FileOwnership::Borrowed));
}

template <class Value>
Result<Value> withPath(const QString& path, Result<Value> result) {
    if (!result) return Error{path.toStdString(), result.error().message()};
    return result;
}

}  // namespace

std::uint64_t freeBytesIn(const QString& directory) {
    std::error_code error;
    const std::filesystem::space_info space = std::filesystem::space(nativePath(directory), error);
    return error ? UINT64_MAX / 2 : space.available;
}

Result<trace::RecordingFilePtr> openRecordingFile(const QString& path, FileOwnership ownership) {
    const QFileInfo info(path);
    if (info.exists() && !info.isFile()) return Error{path.toStdString(), "not a regular file"};

    auto file = std::make_unique<QFile>(path);
    if (!file->open(QIODevice::ReadOnly | QIODevice::Unbuffered)) return fileError(path, file->errorString());
    return trace::RecordingFilePtr(std::make_shared<DiskFile>(std::move(file), path, ownership));
}

Result<trace::RecordingFilePtr> createRecordingFile(const QString& path) {
    auto file = std::make_unique<QFile>(path);
    if (!file->open(QIODevice::ReadWrite | QIODevice::NewOnly | QIODevice::Unbuffered,
                    QFile::ReadOwner | QFile::WriteOwner))
        return fileError(path, file->errorString());
    return trace::RecordingFilePtr(std::make_shared<DiskFile>(std::move(file), path, FileOwnership::Owned));
}

trace::Recording::FileFactory temporaryRecordingFiles(const QString& directory) {
    return [directory] { return createTemporaryFile(directory); };
}

Result<trace::Recording> openRecordingIn(const std::vector<trace::RecordingFilePtr>& files) {
    const auto header = trace::readRecordingHeader(*files.back());
    QS_TRY(header);

    return trace::Recording::open(files, invariants::CheckerSuite(header->settings).statuses());
}

bool isRecordedTrace(const QString& path) {
    if (path.isEmpty()) return false;

    const auto file = openRecordingFile(path);
    if (!file) return false;

    const auto signature = (*file)->read(0, trace::RecordingMagic.size());
    return signature && *signature == trace::RecordingMagic;
}

Result<trace::RecordingHeader> readTraceHeader(const QString& path) {
    const auto file = openRecordingFile(path);
    QS_TRY(file);

    return withPath(path, trace::readRecordingHeader(**file));
}

Result<trace::Recording> openTrace(const QString& path) {
    const auto file = openRecordingFile(path);
    QS_TRY(file);

    return withPath(path, openRecordingIn({*file}));
}

Result<void> saveRecording(const std::vector<trace::FileRange>& contents, const QString& path,
                           const std::function<bool(int)>& shouldContinue) {
    auto created = io::OutputFile::create(nativePath(path), io::FileAccess::OwnerOnly);
    QS_TRY(created);
    io::OutputFile out = std::move(created).value();

    for (std::size_t i = 0; i < contents.size(); ++i) {
        if (!shouldContinue(static_cast<int>(100 * i / contents.size()))) return {};

        const auto bytes = contents[i].file->read(contents[i].offset, contents[i].size);
        QS_TRY(bytes);
        if (bytes->size() != contents[i].size) return Error{path.toStdString(), "the source file has been truncated"};
        QS_TRY(out.write(*bytes));
    }
    return out.commit();
}

}  // namespace qs::backend
