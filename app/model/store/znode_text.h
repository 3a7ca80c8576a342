// Formats the data and stat of a znode. Data is shown as text only if it round-trips without changes. Any data can be
// shown as hex.
#pragma once

#include <QList>
#include <QString>
#include <optional>
#include <string>

#include "app/model/store/txn_notation.h"
#include "engine/zookeeper/tree/tree.h"
#include "engine/zookeeper/tree/watch_table.h"

namespace qs::model {

/// Returns whether the bytes can be edited as text without loss. They must be valid UTF-8 with no control characters
/// other than tab and newline.
bool isPlainText(std::string_view bytes);
/// Returns the first 60 characters of the data, with an ellipsis if more than whitespace follows. Returns a size such
/// as "3 bytes" for binary data, and an empty string for null or empty data.
QString contentPreview(const tree::Data& data);
/// Formats the bytes as hex, 8 per line so that they fit a narrow panel, such as "68 65 6c 6c 6f".
QString toHexText(const std::string& bytes);
/// Parses hex digits, ignoring spaces, tabs and newlines. Returns nullopt if the text is not valid hex.
std::optional<std::string> fromHexText(const QString& text);

/// Formats a zxid in our notation and in that of ZooKeeper's tools, such as "1:5 (0x100000005)".
QString longZxidText(Zxid zxid);
/// Formats a timestamp from the leader's clock, in milliseconds since 1970. A value of 0 means before the first
/// transaction. UTC is used so that a recorded run looks the same in every time zone.
QString timestampText(std::int64_t ms, bool asEpoch);

struct StatLine {
    QString label;
    QString text;  ///< Rich text, with links such as "zxid:1:5" and "session:0x...".
};
/// Returns the rows of the znode's stat display. `owner` is the name of the client that owns an ephemeral znode, or
/// empty if unknown.
QList<StatLine> statLines(const tree::Znode& znode, bool epochTimes, const QString& owner = {},
                          TxnNotation notation = TxnNotation::Zxid);

/// Describes an error as a clause, such as "the znode does not exist".
QString errorReasonText(tree::ErrorCode error);
/// Describes the watch type, such as "one-time data".
QString watchTypeText(tree::WatchKind kind);

}  // namespace qs::model
