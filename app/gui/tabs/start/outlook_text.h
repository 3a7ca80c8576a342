// Words the answers about the next election of a given state.
#pragma once

#include <QCoreApplication>

#include "engine/simulation/simulator/election_outlook.h"

namespace qs::tabs {

class OutlookText {
    Q_DECLARE_TR_FUNCTIONS(OutlookText)
public:
    /// Returns the answer for one node, which is shown beside its fields.
    static QString verdict(const simulator::Candidacy& candidacy, Protocol protocol);
    /// Returns what the answers depend on, and what all possible leaders have.
    static QString summary(const simulator::ElectionOutlook& outlook, Protocol protocol);

private:
    static QString dependence(const simulator::ElectionOutlook& outlook, Protocol protocol);
    static QString commonEntries(const simulator::ElectionOutlook& outlook, Protocol protocol);
};

}  // namespace qs::tabs
