#include "engine/base/message_kind.h"

#include "engine/base/enum_names.h"

namespace qs {

std::string_view toString(MessageKind v) {
    static constexpr std::string_view Names[] = {
        "NOTIFICATION", "FOLLOWERINFO",  "OBSERVERINFO", "LEADERINFO",  "ACKEPOCH",
        "DIFF",         "TRUNC",         "SNAP",         "NEWLEADER",   "ACK",
        "UPTODATE",     "PROPOSAL",      "COMMIT",       "INFORM",      "REQUEST",
        "PING",         "REVALIDATE",    "SYNC",         "SNAPDATA",    "PREPARE",
        "PROMISE",      "REJECT",        "ACCEPT",       "ACCEPTED",    "CHOSEN",
        "ASK",          "END",           "WRITE",        "KEPT",        "READ",
        "DIGEST",       "LIST",          "PREVOTE",      "FORWARD",     "HEARTBEAT",
        "ENTRIES",      "SNAPSHOT",      "PREVOTED",     "REQUESTVOTE", "VOTED",
        "DENIED",       "APPENDENTRIES", "APPENDED",     "REJECTED",    "INSTALLSNAPSHOT"};
    return enumName(v, Names);
}

std::optional<MessageKind> parseMessageKind(std::string_view text) {
    return parseEnum<MessageKind>(text);
}

}  // namespace qs
