#include "app/model/diagnostics/incident_formatter.h"

#include <algorithm>

#include "app/common/strings/formatting.h"

namespace qs::model {

QString IncidentFormatter::durationOf(VirtualTime start, VirtualTime end) const {
    return durationText(std::max(std::min(end, m_run.now) - start, VirtualTime{}));
}

QString IncidentFormatter::periodOf(VirtualTime start, VirtualTime end) const {
    if (end.isNever()) return tr("Since %1").arg(time(start));
    if (time(start) == time(end)) return tr("At %1").arg(time(start));
    return tr("From %1 to %2").arg(time(start), time(end));
}

/// Chinese has no spaces between sentences.
QString IncidentFormatter::paragraphOf(QStringList sentences) {
    sentences.removeAll(QString());
    QString out;
    for (const QString& sentence : sentences) {
        if (!out.isEmpty() && !out.endsWith(u'。')) out += u' ';
        out += sentence;
    }
    return out;
}

}  // namespace qs::model
