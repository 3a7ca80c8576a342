#include "app/common/net/port_block.h"

#include <QHostAddress>
#include <QTcpServer>

#include "app/common/net/port_reservation.h"
#include "engine/base/phrases.h"

namespace qs::net {

quint16 findFreePortBlock(int from, int count, const std::set<quint16>& closing) {
    int start = from;
    for (int port = from; port <= MaxPort; ++port) {
        const auto number = static_cast<quint16>(port);
        QTcpServer probe;
        const bool isClaimed = PortReservation::isClaimed(number, PortReservation::Claim::Running);
        const bool isFree = closing.contains(number) || (!isClaimed && probe.listen(QHostAddress::LocalHost, number));
        if (!isFree) start = port + 1;

        if (port - start + 1 == count) return static_cast<quint16>(start);
    }
    return 0;
}

PortBlockResult probePortBlock(quint16 first, int count, const std::set<quint16>& closing) {
    for (int port = first; port < first + count; ++port) {
        if (findFreePortBlock(port, 1, closing) != port)
            return {.busyPort = static_cast<quint16>(port),
                    .nextFreePort = findFreePortBlock(port + 1, count, closing)};
    }
    return {.firstPort = first};
}

Text portRangeError(int first, int count) {
    return first + count - 1 > MaxPort ? makeText<Phrase::ClientPortTooHigh>(first, count) : Text();
}

Text portInUseText(const PortBlockResult& block, int count) {
    if (block.nextFreePort == 0) return makeText<Phrase::PortInUseNoneFree>(block.busyPort);
    return makeText<Phrase::PortInUseOthersFree>(block.busyPort, block.nextFreePort, block.nextFreePort + count - 1,
                                                 block.nextFreePort);
}

}  // namespace qs::net
