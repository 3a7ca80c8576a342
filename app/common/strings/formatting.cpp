#include "app/common/strings/formatting.h"

#include <QCoreApplication>
#include <QDateTime>

#include "app/common/strings/to_qstring.h"

namespace qs {

QString durationText(VirtualTime span, SmallestUnit smallest) {
    return toQString(describeDuration(span, smallest));
}

QString nodeListText(NodeSet nodes) {
    return toStringList(nodes.nodes()).join(QCoreApplication::translate("Text", ", ", "between the numbers of nodes"));
}

QString nodeListPhrase(NodeSet nodes) {
    const std::vector<NodeId> ids = nodes.nodes();
    if (ids.size() < 2) return nodeListText(nodes);

    const NodeId last = ids.back();
    nodes.erase(last);
    return QCoreApplication::translate("Text", "%1 and %2", "the last two numbers of nodes")
        .arg(nodeListText(nodes), toQString(last));
}

QString timeText(VirtualTime time, std::int64_t startUnixMs) {
    if (startUnixMs == 0) return toQString(time);
    return QDateTime::fromMSecsSinceEpoch(startUnixMs + time.ms()).toString(u"HH:mm:ss.zzz");
}

QString asSentence(const QString& text) {
    QString out = text.trimmed();
    if (out.isEmpty()) return out;

    if (!out.section(u' ', 0, 0).contains(u'.')) out[0] = out.at(0).toUpper();  // do not capitalize a file name

    const QString finalPunctuation = QStringLiteral(".?!:\u2026\u201d\u3002\uff1f\uff01\uff1a");
    const bool endsWithPath = out.section(u' ', -1).contains(u'/');  // a period would look like part of the path
    if (!endsWithPath && !finalPunctuation.contains(out.back()))
        out += QCoreApplication::translate("Text", ".", "at the end of a sentence");
    return out;
}

}  // namespace qs
