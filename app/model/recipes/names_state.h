// The picture of unique names, from sequential znodes that stay: which client got which number. Numbers are unique only
// while their parent lives, and go on below zero after 2^31 - 1.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct AssignedName {
    std::int64_t number = 0;
    QString znode;
    QString clientLabel;       ///< client that has got the name
    bool isDuplicate = false;  ///< the number was given before, below an earlier parent of the same path
    bool isDeleted = false;    ///< the znode was deleted
};

struct NamesState {
    static constexpr std::size_t MaxNames = 200;

    std::string path;
    std::vector<AssignedName> names;  ///< the newest MaxNames ones, newest first, those of deleted znodes included
    std::int64_t next = 0;            ///< number of the next sequential znode, if no other child comes before it
    bool parentExists = false;        ///< the parent exists
};

NamesState namesStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::app
