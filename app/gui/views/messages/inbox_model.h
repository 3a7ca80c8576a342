// The table model of the inbox: the messages in flight and the running timers at the displayed time.
#pragma once

#include <QCoreApplication>

#include "app/gui/ui/widgets/row_model.h"
#include "app/gui/views/messages/inbox.h"

namespace qs::views {

class InboxModel : public ui::RowModel<InboxItem> {
    Q_DECLARE_TR_FUNCTIONS(InboxModel)
public:
    enum Column { RouteColumn, ItemColumn, StateColumn };

    InboxModel(const model::TraceIndex& index, const model::ViewState& view, QObject* parent);

    /// Updates the rows to the displayed time. During manual delivery, the next message is bold.
    void refresh(bool isManual);
    /// Returns the row of the message whose MessageSent record is `sent`, or an invalid index.
    QModelIndex indexOf(std::uint64_t sent) const;
    /// Returns the number of rows that are messages. They precede the timers.
    int messageRowCount() const;

    QVariant data(const QModelIndex& index, int role) const override;

private:
    /// Returns the icon of the Paxos value in the message, if there is one.
    QVariant valueMarkerOf(const InboxItem& item) const;

    const model::TraceIndex& m_index;
    const model::ViewState& m_view;
    std::uint64_t m_nextSent = 0;  ///< The MessageSent record of the bold message, or 0.
};

}  // namespace qs::views
