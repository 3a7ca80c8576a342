#include "app/gui/views/znodes/browser/znode_source.h"

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"

namespace qs::views {

std::string_view znodeName(std::string_view path) {
    return path == "/" ? path : tree::baseName(path);
}

QString pathToolTip(const std::string& path) {
    const QString name = toQString(znodeName(path));
    const QString decoded = percentDecoded(name);
    return toQString(path) + (decoded == name ? QString() : u'\n' + decoded);
}

}  // namespace qs::views

#include "moc_znode_source.cpp"
