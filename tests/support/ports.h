// Finds consecutive free ports for a test, even while other tests or other checkouts run on the same machine.
#pragma once

#include "app/common/net/port_block.h"
#include "app/common/net/port_reservation.h"

namespace qs::test {

constexpr int OwnPortCount = 20;

/// Returns the first of OwnPortCount ports that were free at the first call. No other process gets the same block.
inline quint16 firstOwnPort() {
    static net::PortReservation reservation;
    static const quint16 first = [] {
        // Stay below Linux's ephemeral ports, which any client may take at any time.
        for (int port = 24'300; port < 32'000; port += OwnPortCount) {
            const auto candidate = static_cast<quint16>(port);
            if (!reservation.claim(candidate, net::PortReservation::Claim::Chosen)) continue;
            if (net::probePortBlock(candidate, OwnPortCount).busyPort == 0) return candidate;
        }
        qFatal("no block of ports is free");
    }();
    return first;
}

}  // namespace qs::test
