// The state of the naming service recipe, derived from persistent sequential znodes: which client got which number.
// Numbers are unique only for the lifetime of the parent znode, and they overflow to negative values after 2^31 - 1.
#pragma once

#include <QString>
#include <string>
#include <vector>

#include "app/model/clients/client_info.h"

namespace qs::model {

struct AssignedName {
    std::int64_t number = 0;
    QString znodeName;
    QString clientLabel;  ///< The client that created the znode.
    /// Whether the same number was assigned before the parent znode was deleted and recreated.
    bool isDuplicate = false;
    bool isDeleted = false;
};

struct NamingState {
    static constexpr std::size_t MaxRecentNames = 200;

    std::string path;
    std::vector<AssignedName> names;  ///< The latest MaxRecentNames names, newest first, including deleted ones.
    std::int64_t nextNumber = 0;      ///< The sequence number that the next child of the parent znode will get.
    bool parentExists = false;
};

NamingState namingStateOf(const std::string& path, const TraceIndex& index, const ClientInfo& clients);

}  // namespace qs::model
