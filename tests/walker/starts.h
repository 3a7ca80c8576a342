// The runs at which a walk can start. A start is one line of text:
//
//   ensemble raft replicas=3 basic=on; given 1 log=1,1    the first lines of a scenario
//   lesson leader_crashes 3                               a page of a built-in lesson or exercise
//   processes zab                                         a new cluster of real processes
#pragma once

#include <QStringList>

#include "engine/base/rng.h"
#include "tests/support/windows.h"
#include "tests/walker/lockstep.h"

namespace qs::walker {

/// Returns the kinds that randomStart() accepts.
QStringList startKinds();
QString randomStart(const QString& kind, Rng& rng);
bool usesProcesses(const QString& start);
/// Aborts the program if the text is invalid.
void openStart(const QString& start, test::LiveWindow& app, Lockstep& lockstep);
/// Stops and removes the clusters in the temporary data directory.
void removeClusters();

}  // namespace qs::walker
