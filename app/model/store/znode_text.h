// Text for the data and the stat of a znode. Data is offered as text only if its bytes survive the conversion to text
// and back; any data can be shown as hex.
#pragma once

#include <QList>
#include <QString>
#include <optional>
#include <string>

#include "engine/zookeeper/tree/tree.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::app {

/// Whether the bytes are valid UTF-8 without control characters other than tab and newline, and a text editor returns
/// them unchanged.
bool isPlainText(std::string_view bytes);
/// The name, followed by the kind of znode unless it is persistent: "lock  (ephemeral)".
QString nameWithKind(const QString& name, tree::ZnodeKind kind);
/// The beginning of the data, at most 60 characters, with an ellipsis if more than white space follows it; "3 bytes"
/// for data that is not isPlainText(); empty for null or empty data.
QString contentPreview(const tree::Data& data);
/// The bytes as pairs of hex digits, 16 a line: "68 65 6c 6c 6f".
QString toHexText(const std::string& bytes);
/// The bytes that the hex digits stand for; spaces, tabs and newlines are ignored. nullopt: the text is not hex.
std::optional<std::string> fromHexText(const QString& text);

QString toText(Zxid zxid);          ///< the zxid as epoch and counter: "2:17"
QString toText(SessionId session);  ///< the session's id in hex: "0x100001640c40000"
/// `ms`: time since 1970 by a leader's clock; 0: before the first transaction. The text is in UTC, so that a recorded
/// run reads the same in every time zone.
QString timestampText(std::int64_t ms, bool asEpoch);

struct StatLine {
    QString label;
    QString text;  ///< rich text; zxids are links "zxid:1:5", an ephemeral's owner is a link "session:0x..."
};
/// `owner`: name of the client that owns an ephemeral; empty: not known.
QList<StatLine> statLines(const tree::Znode& znode, bool epochTimes, const QString& owner = {});

/// The reason for a refusal as the end of a sentence, like "the znode has another version by now".
QString errorReasonText(tree::ErrorCode error);
/// The kind of watch, like "data, once". `tables`: the server's tables that have it.
QString watchTypeText(tree::WatchKind kind, tree::WatcherType tables = tree::WatcherType::AnyWatches);

}  // namespace qs::app
