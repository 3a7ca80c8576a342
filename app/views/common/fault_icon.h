// The icon of each category of faults.
#pragma once

#include "app/ui/style/icons.h"
#include "engine/base/fault.h"

namespace qs::app {

inline Icon iconOf(FaultCategory category) {
    constexpr Icon Icons[] = {Icon::Partition, Icon::Fault, Icon::Freeze, Icon::Slow, Icon::Disk, Icon::Clock};
    return Icons[static_cast<std::size_t>(category)];
}

}  // namespace qs::app
