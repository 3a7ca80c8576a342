// Describes transactions in the GUI's language, in full or briefly for captions.
#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>
#include <string>

#include "engine/trace/record/tables.h"

namespace qs::model {

class TxnText {
    Q_DECLARE_TR_FUNCTIONS(TxnText)
public:
    /// Translates trace::describeTxn(): "create /a (3 bytes, ephemeral)".
    static QString describe(const tree::TxnBody& body);

    // The following functions produce text for captions. Long paths are elided, and long data is replaced by its size.

    /// Describes the requested change, such as `/a = "x"` or `delete /a`.
    static QString describeBriefly(const tree::TxnBody& body);
    /// Describes the resulting state, such as `/a is "x"` or `/a was deleted`.
    static QString describeOutcome(const tree::TxnBody& body);
    /// Describes the data at a path, such as `/a is "x"` or `/a has 300 bytes`.
    static QString describeValue(const QString& path, const tree::Data& data);
    static QString elidedPath(const std::string& path);

    /// Describes the change in a few characters, such as `/a=x`, `delete /a` or `new session`.
    static QString summarize(const tree::TxnBody& body);
    /// Returns short, printable data in quotes, and the size of any other data.
    static QString describeData(const tree::Data& data);
    /// Formats the minutes, seconds and milliseconds of the transaction's timestamp, such as "00:01.527".
    static QString timestampText(const tree::Txn& txn);

private:
    struct Change {
        const std::string& path;
        const tree::Data& data;
    };
    /// Returns the path and its new data if the transaction writes a single znode.
    static std::optional<Change> changeOf(const tree::TxnBody& body);
    static QString describeMulti(const tree::MultiTxn& txn);
};

}  // namespace qs::model
