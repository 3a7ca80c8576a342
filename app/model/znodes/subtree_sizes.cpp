#include "app/model/znodes/subtree_sizes.h"

#include <QLocale>

#include "engine/zookeeper/tree/tree.h"

namespace qs::model {

QString SubtreeSizes::Size::text() const {
    const QString size = QLocale().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat);
    const QString out = descendants == 0 ? size : SubtreeSizes::tr("%1 below, %2").arg(QLocale().toString(descendants), size);
    return isComplete() ? out : SubtreeSizes::tr("at least %1").arg(out);
}

void SubtreeSizes::add(const std::string& path, const tree::Znode& znode, qint64 dataLength) {
    const qint64 bytes = std::ssize(path) + dataLength;
    const qint64 unreadCount = znode.acl == tree::unknownAcl() ? 1 : znode.childCount;
    m_sizes[path] = {.bytes = bytes, .unreadCount = unreadCount};

    for (std::string_view ancestor = path; ancestor != "/";) {
        ancestor = tree::parentPath(ancestor);
        const auto found = m_sizes.find(ancestor);
        if (found == m_sizes.end()) return;

        ++found->second.descendants;
        found->second.bytes += bytes;
        found->second.unreadCount += unreadCount - 1;
    }
}

std::optional<SubtreeSizes::Size> SubtreeSizes::of(const std::string& path) const {
    const auto found = m_sizes.find(path);
    return found == m_sizes.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace qs::model
