// The labels of the time band's marks and bars.
#pragma once

#include <QCoreApplication>

#include "app/model/clients/client_info.h"
#include "app/model/history/trace_index.h"
#include "app/views/history/timeline/band_index.h"

namespace qs::app {

class BandText {
    Q_DECLARE_TR_FUNCTIONS(BandText)
public:
    /// `clients` provides the current names of clients, and may be null.
    BandText(const TraceIndex& index, const ClientInfo* clients) : m_index(index), m_clients(clients) {}

    QString markLabel(const BandEvent& event, bool isBrief = false) const;
    QString spanLabel(const LeaderSpan& span) const;

private:
    QString commitLabel(const BandEvent& event) const;
    QString faultLabel(const BandEvent& event, bool isBrief) const;
    QString clientFaultLabel(const BandEvent& event, bool isBrief) const;
    QString expiryLabel(const BandEvent& event, bool isBrief) const;

    const TraceIndex& m_index;
    const ClientInfo* m_clients;
};

}  // namespace qs::app
