#include "engine/base/platform/platform.h"

namespace qs::platform {

std::filesystem::path executablePath() {
    return {};
}

}  // namespace qs::platform
