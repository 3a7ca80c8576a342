// The address of the browser version.
#pragma once

#include <QString>
#include <QUrl>

namespace qs {

inline constexpr const char* WebUrlEnvVar = "QUORUMSCOPE_WEB_URL";

/// Returns the value of the environment variable, or else that of the CMake setting QS_WEB_URL.
QString webSiteUrl();

/// Returns the site's page that links to the source code and the licenses.
QUrl aboutPageUrl();

}  // namespace qs
