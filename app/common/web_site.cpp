#include "app/common/web_site.h"

namespace qs {

QString webSiteUrl() {
    return qEnvironmentVariable(WebUrlEnvVar, QStringLiteral(QS_WEB_URL));
}

QUrl aboutPageUrl() {
    return QUrl(webSiteUrl()).resolved(QUrl(QStringLiteral("about.html")));
}

}  // namespace qs
