// The address of the browser version.
#pragma once

#include <QString>

namespace qs::app {

inline constexpr const char* WebUrlEnvVar = "QUORUMSCOPE_WEB_URL";

/// Returns the value of the environment variable, or else that of the CMake setting QS_WEB_URL.
QString webSiteUrl();

}  // namespace qs::app
