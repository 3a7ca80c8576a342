// The content of a row of the sequence diagram at the displayed time.
#pragma once

#include <QCoreApplication>

#include "app/gui/views/common/message_style.h"
#include "app/gui/views/sequence/sequence_index.h"
#include "app/model/clients/client_info.h"
#include "app/model/index/trace_index.h"

namespace qs::views {

struct SequenceRowContent {
    enum class Delivery { Delivered, InFlight, Blocked, Superseded, Lost, Unrecorded };

    NodeId from = {};   ///< The sender, or the node of a note. Null for the lifeline of the clients.
    NodeId to = {};     ///< The receiver. Null for the lifeline of the clients.
    QString name = {};  ///< The message type or operation, such as "PROPOSAL". Empty unless the row is an arrow.
    QString detail;     ///< The rest of the label, such as "1:4 /config=v2".
    MessagePurpose purpose = MessagePurpose::Request;
    Delivery delivery = Delivery::Delivered;
};

struct PhaseText {
    QString name;
    QString summary;  ///< Explains the phase in a few words.
};

class SequenceText {
    Q_DECLARE_TR_FUNCTIONS(SequenceText)
public:
    /// If `ignoresCursor` is true, the cursor is taken to be at the end of the trace.
    SequenceText(const model::TraceIndex& index, const model::ClientInfo& clients, bool ignoresCursor = false)
        : m_index(index), m_clients(clients), m_ignoresCursor(ignoresCursor) {}

    /// A row after the cursor is described as it is at the end of the trace.
    SequenceRowContent contentOf(const SequenceRow& row) const;
    /// Returns the heading of a lifeline, such as "Node 2". The null ID stands for the clients.
    QString lifelineName(NodeId node) const;
    QString toolTip(const SequenceRow& row) const;
    /// Returns empty texts for None.
    static PhaseText phaseText(SequencePhase phase);

private:
    SequenceRowContent messageContent(const SequenceRow& row) const;
    SequenceRowContent clientContent(const trace::Record& record) const;
    QString messageDetail(const trace::MessageSent& message) const;
    static QString foldText(const SequenceRow& row);

    const model::TraceIndex& m_index;
    const model::ClientInfo& m_clients;
    const bool m_ignoresCursor;
};

}  // namespace qs::views
