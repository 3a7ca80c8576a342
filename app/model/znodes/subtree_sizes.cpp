#include "app/model/znodes/subtree_sizes.h"

#include <QLocale>

#include "engine/base/containers.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

QString SubtreeSizes::Size::text() const {
    const QString size = QLocale().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat);
    const QString out =
        descendants == 0 ? size : SubtreeSizes::tr("%1 below, %2").arg(QLocale().toString(descendants), size);
    return isComplete() ? out : SubtreeSizes::tr("at least %1").arg(out);
}

void SubtreeSizes::add(const std::string& path, const tree::Znode& znode, qint64 dataLength) {
    const qint64 bytes = std::ssize(path) + dataLength;
    const qint64 unreadCount = znode.acl == tree::unknownAcl() ? 1 : znode.childCount;
    m_sizes[path] = {.bytes = bytes, .unreadCount = unreadCount};

    for (std::string_view ancestor = path; ancestor != "/";) {
        ancestor = tree::parentPath(ancestor);
        auto* found = findValue(m_sizes, ancestor);
        if (!found) return;

        ++found->descendants;
        found->bytes += bytes;
        found->unreadCount += unreadCount - 1;
    }
}

std::optional<SubtreeSizes::Size> SubtreeSizes::of(const std::string& path) const {
    auto* found = findValue(m_sizes, path);
    return found ? std::optional(*found) : std::nullopt;
}

}  // namespace qs::model
