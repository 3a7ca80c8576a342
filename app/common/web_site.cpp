#include "app/common/web_site.h"

namespace qs::app {

QString webSiteUrl() {
    return qEnvironmentVariable(WebUrlEnvVar, QStringLiteral(QS_WEB_URL));
}

}  // namespace qs::app
