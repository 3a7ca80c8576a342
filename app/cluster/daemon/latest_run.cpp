#include "app/cluster/daemon/latest_run.h"

#include <QEventLoop>

#include "app/cluster/daemon/daemon_backend.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/cluster/history/cluster_history.h"
#include "app/common/monotonic_clock.h"

namespace qs::cluster {

namespace {

using SharedRecording = std::shared_ptr<trace::Recording>;

Result<SharedRecording> receiveHistory(const Cluster& cluster) {
    const auto set = cluster.servers();
    if (!set) return set.error();
    QS_TRY(DaemonConnection::open(cluster));

    const VirtualTime end = monotonicNow();
    DaemonBackend backend({cluster, *set});
    QEventLoop loop;
    SharedRecording out;
    std::optional<Error> failure;
    QObject::connect(&backend, &backend::Backend::failed, &loop, [&](const Text& reason) {
        failure = Error{{}, reason};
        loop.quit();
    });
    QObject::connect(&backend, &backend::Backend::recordingOpened, &loop, [&out](const SharedRecording& recording) {
        out = recording;
        out->setFileFactory([] { return trace::makeMemoryFile(); });
    });
    QObject::connect(&backend, &backend::Backend::blockReceived, &loop, [&](const QByteArray& block) {
        const auto progress = out->appendBlock(block.toStdString());
        if (!progress) failure = progress.error();
        if (!progress || *backend.clockOrigin() + progress->endTime >= end) return loop.quit();
        backend.acknowledge();
    });

    QTimer::singleShot(0, &backend, &DaemonBackend::start);
    loop.exec();
    backend.stop();
    return failure ? Result<SharedRecording>(*failure) : out;
}

}  // namespace

Result<SharedRecording> readLatestRun(const Cluster& cluster) {
    if (cluster.state() == Cluster::State::Running) return receiveHistory(cluster);

    auto history = openHistory(cluster.historyDirectory());
    if (!history) return history.error();
    return std::make_shared<trace::Recording>(std::move(history).value());
}

}  // namespace qs::cluster
