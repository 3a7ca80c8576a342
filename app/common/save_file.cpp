#include "app/common/save_file.h"

#include <QBuffer>
#include <QFile>
#include <cerrno>
#include <cstring>

namespace qs {

std::filesystem::path nativePath(const QString& file) {
    return QFile::encodeName(file).toStdString();
}

Result<void> saveFile(const QString& file, QByteArrayView bytes, io::FileAccess access) {
    return io::saveFile(nativePath(file), {bytes.data(), static_cast<std::size_t>(bytes.size())}, access);
}

Result<void> saveFile(const QString& file, const std::function<void(QIODevice&)>& write) {
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    write(buffer);
    // Empty output is reported as ENOMEM, because Qt's encoders write nothing if they cannot allocate the image.

    if (buffer.data().isEmpty()) return Error{file.toStdString(), std::strerror(ENOMEM)};
    return saveFile(file, buffer.data());
}

}  // namespace qs
