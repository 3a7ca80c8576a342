// A client that registers itself in a service registry with an ephemeral znode. If the client crashes or is
// partitioned, the entry remains until its session expires.
// Source: ZooKeeper 3.8 documentation, "ZooKeeper Recipes and Solutions", Group Membership.
// Differences: like Curator's PersistentNode, the client watches its entry and recreates it if it is deleted.
#pragma once

#include "engine/client/recipes/member.h"

namespace qs::recipes {

class ServiceProvider final : public Member {
public:
    using Member::Member;

private:
    enum class Stage : std::uint8_t {
        Registering,  ///< the client is creating its registry entry
        Verifying,    ///< reading and watching the entry, to verify that this session owns it
        Clearing,     ///< the client is deleting the registry entry of its previous session, which has not expired yet
    };

    void begin(Actions& out) override;
    void resume(Actions& out) override { verifyEntry(out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void onWatchEvent(const client::WatchEvent& event, Actions& out) override;
    void verifyEntry(Actions& out);
    std::string entry() const { return childPath(clientName()); }

    Stage m_stage = Stage::Registering;
};

}  // namespace qs::recipes
