// Describes transactions in the GUI's language, in full or briefly for captions.
#pragma once

#include <QCoreApplication>
#include <QString>
#include <optional>
#include <string>

#include "engine/trace/record/tables.h"

namespace qs::app {

class TxnText {
    Q_DECLARE_TR_FUNCTIONS(TxnText)
public:
    /// Translates trace::describeTxn(): "create /a (3 bytes, ephemeral)".
    static QString describe(const tree::TxnBody& body);

    // For sentences: a path or data that are too long for one are cut or counted.

    /// The aim of the transaction: "/a = "x"", "delete /a".
    static QString brief(const tree::TxnBody& body);
    /// The state after the transaction: "/a is "x"", "/a is gone".
    static QString outcome(const tree::TxnBody& body);
    /// The data at the path: "/a is "x"", "/a has 300 bytes".
    static QString value(const QString& path, const tree::Data& data);
    static QString elidedPath(const std::string& path);

private:
    struct Change {
        const std::string& path;
        const tree::Data& data;
    };
    /// The path and its new data, if the transaction writes data at one path.
    static std::optional<Change> changeOf(const tree::TxnBody& body);
    static QString describeMulti(const tree::MultiTxn& txn);
};

}  // namespace qs::app
