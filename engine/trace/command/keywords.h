// Keywords for node sets and client operations, shared by the parser and the formatter.
#pragma once

#include <array>
#include <string_view>
#include <utility>

#include "engine/trace/command/command.h"

namespace qs::command {

inline constexpr std::array<std::pair<std::string_view, NodeSelector::Kind>, 10> RoleKeywords{
    {{"leader", NodeSelector::Kind::Leader},
     {"follower", NodeSelector::Kind::Follower},
     {"followers", NodeSelector::Kind::Followers},
     {"observers", NodeSelector::Kind::Observers},
     {"minority", NodeSelector::Kind::Minority},
     {"majority", NodeSelector::Kind::Majority},
     {"all", NodeSelector::Kind::All},
     {"proposers", NodeSelector::Kind::Proposer},
     {"acceptors", NodeSelector::Kind::Acceptor},
     {"learners", NodeSelector::Kind::Learner}}};
/// The role prefixes in Paxos node names such as A2.
inline constexpr std::array<std::pair<char, NodeSelector::Kind>, 3> PaxosRolePrefixes{
    {{'P', NodeSelector::Kind::Proposer}, {'A', NodeSelector::Kind::Acceptor}, {'L', NodeSelector::Kind::Learner}}};
/// Precedes the name of a site in a selection, as in site:East.
inline constexpr std::string_view SitePrefix = "site:";

inline constexpr std::array<std::pair<std::string_view, ClientVerb>, 15> ClientVerbKeywords{
    {{"create", ClientVerb::Create},
     {"set", ClientVerb::Set},
     {"delete", ClientVerb::Delete},
     {"get", ClientVerb::Get},
     {"exists", ClientVerb::Exists},
     {"ls", ClientVerb::List},
     {"sync", ClientVerb::Sync},
     {"close", ClientVerb::Close},
     {"multi", ClientVerb::Multi},
     {"check", ClientVerb::Check},
     {"setacl", ClientVerb::SetAcl},
     {"getacl", ClientVerb::GetAcl},
     {"auth", ClientVerb::Auth},
     {"addwatch", ClientVerb::AddWatch},
     {"removewatches", ClientVerb::RemoveWatches}}};

/// The client of an `inject` command that counts the requests of all sessions of the program under test.
inline constexpr const char* AnyProgramSession = "program#*";
/// `quorumscope run` replaces these names with those of the instances that `expect leadership` has found.
inline constexpr const char* LeadingInstance = "program@leader";
/// Returns "program@standby" for rank 1, then "program@standby2" and so on. Standbys are ranked as they have queued.
std::string standbyInstance(std::size_t rank);
/// Returns 0 unless the word is a result of standbyInstance().
std::size_t standbyRankOf(std::string_view word);
inline bool isRoleName(std::string_view word) {
    return word == LeadingInstance || standbyRankOf(word) != 0;
}
inline bool targetsClient(const Inject& inject, const std::string& client) {
    return inject.client == client || (inject.client == AnyProgramSession && isProgramName(client));
}

}  // namespace qs::command
