// The icon of each category of faults.
#pragma once

#include "app/gui/ui/style/icons.h"
#include "engine/base/fault.h"

namespace qs::views {

inline ui::Icon iconOf(FaultCategory category) {
    constexpr ui::Icon Icons[] = {ui::Icon::Partition, ui::Icon::Fault, ui::Icon::Freeze,
                                  ui::Icon::Slow,      ui::Icon::Disk,  ui::Icon::Clock};
    return Icons[static_cast<std::size_t>(category)];
}

}  // namespace qs::views
