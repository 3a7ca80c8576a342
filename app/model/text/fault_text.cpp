#include "app/model/text/fault_text.h"

#include <QCoreApplication>

#include "app/common/strings/formatting.h"
#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/text/paxos_text.h"

namespace qs::model {

namespace {

/// Formats the argument of an active fault.
class FaultArgument {
    Q_DECLARE_TR_FUNCTIONS(FaultArgument)
public:
    FaultArgument(const Fault& fault, const TraceIndex& index) : m_fault(fault), m_index(index) {}

    QString inSentence() const {
        QString duration = durationText(VirtualTime{std::abs(m_fault.amount)});
        switch (m_fault.type().parameter.type) {
            case Type::None:
                break;
            case Type::PerMille:
                return QString::number(static_cast<double>(m_fault.amount) / 10, 'g', 4) + u'%';
            case Type::Duration:
                return duration;
            case Type::Offset:
                return (m_fault.amount > 0 ? tr("%1 ahead") : tr("%1 behind")).arg(duration);
            case Type::Latency:
                if (m_fault.distribution() == trace::LatencyDistribution::None) return duration;
                return m_fault.distribution() == trace::LatencyDistribution::Pareto
                           ? tr("%1 on average (long tail)").arg(duration)
                           : tr("%1 on average (exponential)").arg(duration);
            case Type::Period:
                return durationText(m_fault.asTime() - m_index.now());
            case Type::Messages:
                return messages(tr("All traffic"));
            case Type::Nodes:
                return nodesPhrase(m_fault.clientFault().unreachableNodes, m_index.tables());
        }
        return {};
    }

    QString inBadge() const {
        QString offset = durationText(m_fault.asTime());
        if (m_fault.amount >= 0) offset.prepend(u'+');

        switch (m_fault.type().parameter.type) {
            case Type::Offset:
                return offset;
            case Type::Latency:
                return m_fault.distribution() == trace::LatencyDistribution::None ? offset : tr("about %1").arg(offset);
            case Type::Messages:
                return messages(tr("all"));
            default:
                return inSentence();
        }
    }

private:
    using Type = FaultParameter::Type;

    QString messages(const QString& anyKind) const {
        QString out = m_fault.messageKind() ? toQString(*m_fault.messageKind()) : anyKind;
        if (m_fault.zxid()) out += u' ' + toQString(*m_fault.zxid());
        return m_fault.text.empty() ? out : out + u' ' + toQString(m_fault.text);
    }

    const Fault& m_fault;
    const TraceIndex& m_index;
};

QString fill(const char* english, const Fault& fault, const QString& argument, const trace::Tables& tables) {
    const QString target = fault.from ? nodeDisplayName(fault.from, tables) : toQString(fault.text);
    return substituteArgs(QCoreApplication::translate("Trace", english),
                          {target, nodeDisplayName(fault.to, tables), argument});
}

}  // namespace

QString faultTableText(const char* english, const QString& first, const QString& second) {
    return substituteArgs(QCoreApplication::translate("Trace", english), {first, second});
}

QString activeFaultText(const Fault& fault, const TraceIndex& index) {
    return fill(fault.type().texts.active, fault, FaultArgument(fault, index).inSentence(), index.tables());
}

QString faultBadgeText(const Fault& fault, const TraceIndex& index) {
    if (*fault.type().texts.badge == 0) return {};
    return fill(fault.type().texts.badge, fault, FaultArgument(fault, index).inBadge(), index.tables());
}

QStringList faultBadgeTexts(NodeId from, NodeId to, const TraceIndex& index) {
    QStringList out;
    for (const Fault& fault : index.shownState().faults().all())
        if (fault.from == from && fault.to == to) out << faultBadgeText(fault, index);
    out.removeAll(QString());
    return out;
}

}  // namespace qs::model
