// How a protocol identifies a transaction. The engine stores every identifier as a Zxid, but only ZAB has zxids.
#pragma once

#include <QString>
#include <optional>

#include "engine/base/ids.h"

namespace qs::model {

enum class TxnNotation { Zxid, Slot, Entry, Version };

/// Returns the title of a column of identifiers, such as "Zxid" or "Slot".
QString txnIdTitle(TxnNotation notation);
/// Returns the bare identifier, such as "1:5" or "5".
QString txnIdText(Zxid id, TxnNotation notation);
/// Returns the identifier for use in a sentence, such as "zxid 1:5" or "slot 5".
QString txnIdPhrase(Zxid id, TxnNotation notation);
/// The inverse of txnIdText(). Returns nullopt if `text` is not an identifier.
std::optional<Zxid> parseTxnId(const QString& text, TxnNotation notation);

}  // namespace qs::model
