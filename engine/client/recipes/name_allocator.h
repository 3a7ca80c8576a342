// A client that obtains unique names by creating persistent sequential znodes. The numeric suffix is unique for the
// lifetime of the parent; a recreated parent starts at 0 again. After 2^31 - 1 the numbers wrap to negative values
// (Apache ZooKeeper 3.8 returns NodeExists instead).
// Source: ZooKeeper 3.8 documentation, "ZooKeeper Programmer's Guide", Sequence Nodes -- Unique Naming.
// Differences: as in Curator's protected mode, each znode name starts with the client name, so that the client can find
// its znode after a connection loss.
#pragma once

#include "engine/client/recipes/member.h"

namespace qs::recipes {

class NameAllocator final : public Member {
public:
    using Member::Member;

    /// Sets the total number of names to obtain.
    void setTargetCount(std::size_t count, Actions& out);

private:
    void begin(Actions& out) override;
    void resume(Actions& out) override { sendRequest(client::Verb::List, path(), out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void requestName(Actions& out);
    void addName(std::string name, Actions& out);
    bool isOwn(const std::string& name) const;

    std::size_t m_targetCount = 0;
    std::vector<std::string> m_names;  ///< znode names, in the order they were obtained
    bool m_requestPending = false;     ///< a name was requested, but the result is not known yet
};

}  // namespace qs::recipes
