// A client that reads a znode's data or children, and reads them again whenever they change. It is the consumer in the
// service registry and configuration recipes. A watch fires once and does not carry the new value, so intermediate
// values can be missed.
// Source: ZooKeeper 3.8 documentation, "ZooKeeper Recipes and Solutions", Name Service, Configuration, and Group
// Membership.
#pragma once

#include <optional>

#include "engine/client/recipes/member.h"

namespace qs::recipes {

class ZnodeWatcher final : public Member {
public:
    enum class Target : std::uint8_t { Data, Children };

    ZnodeWatcher(std::string client, std::string path, Target target)
        : Member(std::move(client), std::move(path)), m_target(target) {}

private:
    void begin(Actions& out) override { read(out); }
    void resume(Actions& out) override { read(out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void onWatchEvent(const client::WatchEvent& event, Actions& out) override;
    void read(Actions& out);

    Target m_target;
    std::optional<std::string> m_known;  ///< the last value read, if any
};

}  // namespace qs::recipes
