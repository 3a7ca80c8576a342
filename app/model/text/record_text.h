// Formats trace records in the UI language. The message patterns are in engine/trace/text/describe.cpp.
#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/trace/record/tables.h"

namespace qs::model {

class ClientInfo;

class RecordText {
    Q_DECLARE_TR_FUNCTIONS(RecordText)
public:
    /// Returns the translated description of a record, such as "leads epoch 2". If `clients` is null, connections and
    /// sessions appear as numbers instead of client names.
    static QString describe(const trace::Record& record, const trace::Tables& tables,
                            const ClientInfo* clients = nullptr);
    /// Returns the translated description of a message without its receiver.
    static QString describe(const trace::MessageSent& message, const trace::Tables& tables);
    /// Returns the translated description of a record with its time and node, such as "12.345 s node 3 leads epoch 2".
    static QString describeLine(const trace::Record& record, const trace::Tables& tables,
                                const ClientInfo* clients = nullptr);
};

}  // namespace qs::model
