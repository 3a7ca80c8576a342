// The address of a daemon's socket, which is in the cluster's directory. The path of a Unix domain socket is limited to
// 107 bytes, so the address goes through an open descriptor of that directory.
#pragma once

#include <fcntl.h>
#include <unistd.h>

#include "app/cluster/directory/cluster.h"

namespace qs::cluster {

class SocketAddress {
public:
    explicit SocketAddress(const Cluster& cluster)
        : m_directory(::open(QFile::encodeName(cluster.directory()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)) {}
    ~SocketAddress() {
        if (isValid()) ::close(m_directory);
    }
    SocketAddress(const SocketAddress&) = delete;
    SocketAddress& operator=(const SocketAddress&) = delete;

    bool isValid() const { return m_directory >= 0; }
    /// The path is usable while this object exists.
    QString path() const { return QStringLiteral("/proc/self/fd/%1/").arg(m_directory) + Cluster::SocketName; }

private:
    const int m_directory;
};

}  // namespace qs::cluster
