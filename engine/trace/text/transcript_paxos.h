// Events and messages of Paxos in words, for transcript.h.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

std::string paxosText(const ValueOffered& e, const Tables& t);
std::string paxosText(const BallotBegun& e, const Tables& t);
std::string paxosText(const ValueProposed& e, const Tables& t);
std::string paxosText(const BallotAbandoned& e, const Tables& t);
std::string paxosText(const BallotPromised& e, const Tables& t);
std::string paxosText(const ValueAccepted& e, const Tables& t);
std::string paxosText(const ValueChosen& e, const Tables& t);
std::string paxosText(const ValueLearned& e, const Tables& t);
std::string paxosText(const VotesRead& e, const Tables& t);
/// The content of a message, with a blank before it; empty: it says nothing beyond its kind.
std::string ballotText(const SentBallot& content, const Tables& t);

}  // namespace qs::trace
