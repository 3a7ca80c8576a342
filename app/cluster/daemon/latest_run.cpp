#include "app/cluster/daemon/latest_run.h"

#include "app/common/monotonic_clock.h"
#include "app/common/strings/to_qstring.h"

namespace qs::cluster {

Result<std::shared_ptr<LatestRun>> LatestRun::open(const Cluster& cluster, int timeoutMs) {
    auto daemon = DaemonConnection::open(cluster, timeoutMs);
    QS_TRY(daemon);

    auto out = std::make_shared<LatestRun>();
    out->m_daemon = std::move(daemon).value();
    QS_TRY(out->catchUp(cluster));
    return out;
}

Result<void> LatestRun::catchUp(const Cluster& cluster) {
    const VirtualTime present = monotonicNow();
    m_daemon->send(daemon_protocol::Subscribe{.wantsHistory = true});
    const auto start = m_daemon->receive<daemon_protocol::TraceStart>();
    const auto tracing = start ? m_daemon->receive<daemon_protocol::ReadTracing>() : start.error();
    QS_TRY(tracing);
    m_tracesReads = tracing->isOn;

    std::size_t headerBytes = 0;
    const auto header = trace::decodeRecordingHeader(start->header.toStdString(), headerBytes);
    QS_TRY(header);

    // The files are opened after the subscription, so that they reach up to its first block.
    const QStringList paths = filesOfRun(cluster.historyDirectory(), *header);
    m_earlierPaths = paths;
    m_part = takePartToContinue(m_earlierPaths, *header);
    trace::Recording& recording = *m_part.recording;
    recording.setFileFactory([] { return trace::makeMemoryFile(); });
    recording.setMaxDiskBytes(UINT64_MAX);

    const std::uint64_t firstStoredSeq = recording.summary(recording.firstSegment()).firstSeq;
    QS_TRY(receiveBlock());
    const bool continuesFiles = recording.summary(recording.firstSegment()).firstSeq <= firstStoredSeq;
    if (!continuesFiles) {
        m_earlierPaths = paths;
        m_part.paths.clear();
    }

    while (start->origin + recording.summary(recording.lastSegment()).endTime < present)
        QS_TRY(receiveBlock());
    return {};
}

Result<void> LatestRun::receiveBlock() {
    const auto block = m_daemon->receive<daemon_protocol::TraceBlock>();
    QS_TRY(block);

    QS_TRY(m_part.recording->appendBlock(toStringView(block->bytes)));
    return {};
}

Result<void> LatestRun::follow() {
    m_part.recording->setMaxDiskBytes(0);
    return receiveBlock();
}

Result<std::shared_ptr<trace::Recording>> readLatestRun(const Cluster& cluster) {
    if (cluster.state() == Cluster::State::Running) {
        const auto run = LatestRun::open(cluster, DaemonConnection::DefaultTimeoutMs);
        QS_TRY(run);
        return (*run)->part().recording;
    }

    const auto part = openHistory(cluster.historyDirectory());
    QS_TRY(part);
    return part->recording;
}

}  // namespace qs::cluster
