// Namer: a client that takes unique names, each by a sequential znode that stays. The number at the end of the name is
// unique below the parent, as long as the parent lives: a new parent begins with 0 again. After 2^31 - 1 the numbers go
// on below zero (Apache ZooKeeper 3.8 answers NodeExists from then on). Source: ZooKeeper 3.8 documentation, "ZooKeeper
// Programmer's Guide", Sequence Nodes -- Unique Naming. Departs: the name begins with that of the client, as Curator's
// protection does, so that a client finds the znode whose answer was lost.
#pragma once

#include "engine/client/recipes/member.h"

namespace qs::recipe {

class Namer final : public Member {
public:
    using Member::Member;

    /// Sets the number of names that the client takes in all.
    void setTargetCount(std::size_t count, Actions& out);

private:
    void begin(Actions& out) override;
    void resume(Actions& out) override { sendRequest(client::Verb::List, path(), out); }
    void onResponse(const client::Response& response, Actions& out) override;
    void requestName(Actions& out);
    void addName(std::string name, Actions& out);
    bool isOwn(const std::string& name) const;

    std::size_t m_targetCount = 0;
    std::vector<std::string> m_names;  ///< names of the znodes, in the order in which the client got them
    bool m_requestPending = false;     ///< the client has asked for a name, and does not know yet which one it has got
};

}  // namespace qs::recipe
