// The sentences that describe locks.
#pragma once

#include <QString>

#include "app/model/recipes/lock_state.h"

namespace qs::model {

/// Formats the data that a client wrote to its znode, as in `data "worker-a"`. Returns an empty string if the data is
/// not text or is just the client's name.
QString lockDataText(const tree::Data& written, const QString& clientLabel);
/// Names the clients that wait for each other, or returns an empty string if the lock has no deadlock.
QString describeDeadlock(const LockState& lock);
/// Says how the previous owner of a single znode lost it.
QString handoverText(const analysis::Claim& previous, const TraceIndex& index, const ClientInfo& clients);
/// Describes a lost lock in a few sentences. The text states when the session expired, when the client was notified,
/// and who acquired the lock next. It also states how long both clients may have acted as the holder.
QString describeLostLock(const LostLock& lost);

}  // namespace qs::model
