// Finds the external clients that lost a lock because their sessions expired. Such a client can keep working while the
// next one already holds the lock.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

/// An external client that lost the lock when its session expired.
struct LostLock {
    /// How the client has learned of the expiry, as of the cursor.
    enum class Notice : std::uint8_t { None, Notified, NewSession };
    /// For how long a loss is shown. An application can keep running well after its session has expired.
    static constexpr VirtualTime MaxUnawareTime = VirtualTime::ofMs(600'000);

    QString clientLabel;
    Zxid token;
    VirtualTime lostAt;  ///< When the client's lock znode was deleted.
    Notice notice = Notice::None;
    /// When the client stopped assuming that it held the lock, or never() if it still assumes so at the cursor time.
    VirtualTime activeUntil;
    bool hasExited = false;  ///< It has probably exited at `activeUntil`.
    /// The first client that acquired the lock while the expired client may still have been working, or empty if there
    /// is none.
    QString nextHolderName = {};
    Zxid nextToken = {};  ///< The token of `nextHolderName`, or 0 if the lock was not handed over immediately.
    VirtualTime nextAcquiredAt = {};  ///< When `nextHolderName` acquired the lock.
    bool hasLockRecipeName = false;   ///< Whether the znode's name is specific to a lock recipe.
};

/// Returns the claims on `path` whose clients have held it, in the order of acquisition.
std::vector<const analysis::Claim*> holdsOf(const std::string& path, const ClientInfo& clients);

/// Returns the last few external clients that lost the lock at `path` in the ten minutes before the cursor, newest
/// first.
std::vector<LostLock> lostLocks(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

/// Returns when the client stopped assuming that it held the lost lock, or never() if it still assumes so. A client
/// stops when it is notified, opens a new session or exits. Client libraries do not interrupt
/// application code, so an application that ignores the notification keeps working for longer.
VirtualTime assumedHeldUntil(const analysis::Claim& lost, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::model
