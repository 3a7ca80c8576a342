// The state of the naming service recipe, derived from persistent sequential znodes: which client got which number.
// Numbers are unique only for the lifetime of the parent znode, and they overflow to negative values after 2^31 - 1.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::app {

struct AssignedName {
    std::int64_t number = 0;
    QString znodeName;
    QString clientLabel;       ///< The client that created the znode.
    bool isDuplicate = false;  ///< The number was also assigned under an earlier parent with the same path.
    bool isDeleted = false;
};

struct NamingState {
    static constexpr std::size_t MaxNames = 200;

    std::string path;
    std::vector<AssignedName> names;  ///< The latest MaxNames names, newest first, including deleted ones.
    std::int64_t nextNumber = 0;      ///< The next sequence number, unless another child is created first.
    bool parentExists = false;
};

NamingState namingStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::app
