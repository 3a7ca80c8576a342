// Tells what happened to a client that held a lock, a leadership or a registration.
#pragma once

#include "app/model/diagnostics/incident_formatter.h"
#include "engine/analysis/incidents/incident.h"

namespace qs::model {

class DisruptionText : IncidentFormatter {
    Q_DECLARE_TR_FUNCTIONS(DisruptionText)

public:
    /// Requires: the effect is a Disruption, and both arguments outlive this object.
    DisruptionText(const analysis::Effect& effect, const RunContext& run);

    /// Returns a sentence without a period, such as "B took over /app/leader from A".
    QString title() const;
    /// Says in a sentence or two how the client lost its connection or its znode.
    QStringList reason() const;
    /// Says for how long two processes may have acted as the holder. Empty if there was no such time.
    QString overlapInBrief() const;
    /// Returns all events with their times.
    QString story() const;

private:
    QString exactTime(VirtualTime time) const;
    QString disconnect(const QString& client) const;
    QString loss(const analysis::Holding& holding) const;
    QString overlap() const;
    bool hasProbablyExited() const;

    const analysis::Effect& m_effect;
    const analysis::Disruption& m_disruption;
    const analysis::Holding& m_main;
    const QString m_client;  ///< The short name of the client, such as "A".
};

}  // namespace qs::model
