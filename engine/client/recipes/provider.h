// Provider: a client that is listed in a service registry, by an ephemeral znode with its name. The entry outlives a
// client that crashes or is cut off, until the session has timed out. Source: ZooKeeper 3.8 documentation, "ZooKeeper
// Recipes and Solutions", Group Membership. Departs: as Curator's PersistentNode, the client watches its entry, and
// makes it again if somebody deletes it.
#pragma once

#include "engine/client/recipes/member.h"

namespace qs::recipe {

class Provider final : public Member {
public:
    using Member::Member;

private:
    enum class Stage : std::uint8_t {
        Registering,  ///< creates its entry
        Verifying,    ///< reads the entry with a watch, to see whether it is of this session
        Clearing,     ///< deletes an entry of its last session, which the ensemble has not ended yet
    };

    void begin(Actions& out) override;
    void resume(Actions& out) override { verifyEntry(out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void onEvent(const client::WatchEvent& event, Actions& out) override;
    void verifyEntry(Actions& out);
    std::string entry() const { return pathOf(client()); }

    Stage m_stage = Stage::Registering;
};

}  // namespace qs::recipe
