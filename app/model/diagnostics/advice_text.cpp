#include "app/model/diagnostics/advice_text.h"

#include "app/common/strings/to_qstring.h"
#include "app/model/diagnostics/error_text.h"

namespace qs::model {

using namespace analysis;

QStringList AdviceText::of(const Effect& effect) {
    const Symptom& symptom = effect.symptom;
    if (symptom.as<DataLoss>() || symptom.as<Disruption>()) return {};
    if (const auto* start = symptom.as<Downtime>()) return {ErrorText::adviceForFailure(errorKindOf(start->error))};
    if (const auto* refusals = symptom.as<Refusals>()) return {ofRefusals(*refusals)};
    if (const auto* wrong = symptom.as<Misconfiguration>()) {
        return {wrong->peer == symptom.node
                    ? tr("Check the myid file of each server, and that no two server.N lines lead to the same server.")
                    : tr("Make the server.N lines the same on all servers, and check each myid file.")};
    }
    if (effect.causes.empty())
        return {tr(
            "Check the earlier lines of all servers' logs, and the network and the load of their hosts at that time.")};

    QStringList out;
    for (const Cause& cause : effect.causes)
        out << ofCause(cause);
    out.removeDuplicates();
    return out;
}

QString AdviceText::ofCause(const Cause& cause) {
    using enum CauseKind;
    const QString server = toQString(cause.node);
    switch (cause.kind) {
        case Crashed:
        case NotRunning:
        case DiskFull:
        case OutOfMemory:
        case DamagedData:
        case BadConfiguration:
            if (!cause.error.empty()) return ErrorText::adviceForFailure(cause.errorKind());
            return tr("Ask systemd, Docker or Kubernetes why server %1 ended, and look for the kernel's OOM killer.")
                .arg(server);
        case PeerUnreachable:
            return ErrorText::adviceForConnection(cause.errorKind(), server);
        case Stalled:
            return tr("Check the garbage collection log, the swapping and the CPU limit of server %1.").arg(server) +
                   (cause.mayBeCutOff ? u' ' + tr("With jvm.pause.monitor=true, the server logs its pauses.")
                                      : QString());
        case SlowDisk:
            return tr("Put dataLogDir on a fast disk that nothing else uses.");
        case EpochExhausted:
            return tr(
                "This election is normal after 4 billion writes under one leader. To choose its time, restart the "
                "leader earlier.");
        case SlowLink:
        case FailedLink:
        case ConnectionReset:
            if (!cause.error.empty()) return ErrorText::adviceForConnection(cause.errorKind(), toQString(cause.peer));
            return tr("Check the network between servers %1 and %2.")
                .arg(toQString(std::min(cause.node, cause.peer)), toQString(std::max(cause.node, cause.peer)));
        case Unreachable:
            return tr("Check that the first port in the line server.%1 is open, and is the same on all servers.")
                .arg(toQString(cause.peer));
        case SyncTimeout:
            return tr("Raise initLimit, or make the snapshot smaller.");
        case JoinRejected:
            return tr("Compare the acceptedEpoch files. Server %1 may have data from another ensemble.").arg(server);
        case ClientSilent:
        case ClientLeft:
        case ClientLate:
            return tr("Check the client's log for a crash, a long garbage collection or a network fault at that time.");
        default:
            return {};
    }
}

QString AdviceText::ofRefusals(const Refusals& refusals) {
    switch (refusals.reason) {
        case RefusalReason::ConnectionLimit:
            return tr(
                "Look for a program that leaks connections. If many clients share the address, raise maxClientCnxns.");
        case RefusalReason::OversizedRequest:
            return tr("Write less at a time, or raise jute.maxbuffer on all servers and clients.");
        case RefusalReason::Tls:
            if (refusals.isAtPeerPort) return ErrorText::adviceForConnection(ErrorKind::Tls, {});
            return tr(
                "Check that the client uses TLS on this port, and that both sides trust each other's certificates.");
        case RefusalReason::MalformedRequest:
            if (refusals.isAtPeerPort)
                return tr(
                    "Look for a health check, a metrics scraper or a port scanner that connects to the election port.");
            return tr("Look for an HTTP probe, a TLS client or a port scanner that connects to the plain client port.");
        case RefusalReason::Authentication:
            return tr("Check the client's scheme and credentials.");
        default:
            return {};
    }
}

}  // namespace qs::model
