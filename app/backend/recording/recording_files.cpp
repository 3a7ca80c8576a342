#include "app/backend/recording/recording_files.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryFile>
#include <mutex>

#include "app/common/save_file.h"
#include "engine/base/io/output_file.h"

namespace qs::app {

namespace {

class DiskFile final : public trace::RecordingFile {
public:
    /// Requires: `file` is open. `name` is used in errors.
    DiskFile(std::unique_ptr<QFile> file, const QString& name)
        : m_file(std::move(file)), m_name(name.toStdString()), m_size(m_file->size()) {
        m_file->moveToThread(nullptr);  // Any thread may destroy the file.
    }

    std::uint64_t size() const override {
        const std::lock_guard lock(m_mutex);
        return static_cast<std::uint64_t>(m_size);
    }
    Result<std::string> read(std::uint64_t offset, std::size_t count) const override {
        const std::lock_guard lock(m_mutex);
        std::string out(count, '\0');
        const qint64 length =
            m_file->seek(static_cast<qint64>(offset)) ? m_file->read(out.data(), static_cast<qint64>(count)) : -1;
        if (length < 0) return lastError();
        out.resize(static_cast<std::size_t>(length));
        return out;
    }
    std::optional<Error> append(std::string_view bytes) override {
        const std::lock_guard lock(m_mutex);
        const auto length = static_cast<qint64>(bytes.size());
        if (!m_file->seek(m_size) || m_file->write(bytes.data(), length) != length || !m_file->flush())
            return lastError();
        m_size += length;
        return std::nullopt;
    }

private:
    Error lastError() const { return {m_name, m_file->errorString().toStdString()}; }

    mutable std::mutex m_mutex;
    const std::unique_ptr<QFile> m_file;
    const std::string m_name;
    qint64 m_size;
};

}  // namespace

Result<trace::RecordingFilePtr> openRecordingFile(const QString& path) {
    const QFileInfo info(path);
    if (info.exists() && !info.isFile()) return Error{path.toStdString(), "not a regular file"};
    auto file = std::make_unique<QFile>(path);
    if (!file->open(QIODevice::ReadOnly | QIODevice::Unbuffered))
        return Error{path.toStdString(), file->errorString().toStdString()};
    return trace::RecordingFilePtr(std::make_shared<DiskFile>(std::move(file), path));
}

Result<trace::RecordingFilePtr> createTemporaryRecordingFile(const QString& directory) {
    QDir().mkpath(directory);
    auto temporary = std::make_unique<QTemporaryFile>(directory + QStringLiteral("/history-XXXXXX"));
    if (!temporary->open()) return Error{directory.toStdString(), temporary->errorString().toStdString()};
    temporary->setAutoRemove(false);
    QFile::remove(temporary->fileName());
    return trace::RecordingFilePtr(std::make_shared<DiskFile>(std::move(temporary), directory));
}

std::optional<Error> saveRecording(const std::vector<trace::FileRange>& contents, const QString& path,
                                   const std::function<bool(int)>& shouldContinue) {
    auto created = io::OutputFile::create(nativePath(path), io::FileAccess::OwnerOnly);
    if (!created) return created.error();
    io::OutputFile out = std::move(created).value();
    for (std::size_t i = 0; i < contents.size(); ++i) {
        if (!shouldContinue(static_cast<int>(100 * i / contents.size()))) return std::nullopt;
        const auto bytes = contents[i].file->read(contents[i].offset, contents[i].size);
        if (!bytes) return bytes.error();
        if (bytes->size() != contents[i].size) return Error{path.toStdString(), "the source file has been truncated"};
        if (auto error = out.write(*bytes)) return error;
    }
    return out.commit();
}

}  // namespace qs::app
