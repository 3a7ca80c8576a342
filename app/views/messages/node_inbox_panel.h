// The inbox for protocols with FIFO connections: a tree of the messages and timers of each node, with buttons that
// deliver, hold, release, drop or duplicate the current item.
#pragma once

#include <array>

#include "app/views/messages/inbox_panel.h"

class QLabel;
class QPushButton;
class QTreeView;

namespace qs::views {

class NodeInboxPanel : public InboxPanel {
    Q_OBJECT
public:
    NodeInboxPanel(const model::TraceIndex& index, model::ViewState& view, model::CommandSink& sink,
                   model::LiveStatus& live, QWidget* parent = nullptr);

protected:
    void refreshControls() override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum Action : std::size_t { Deliver, Hold, Release, Drop, Duplicate, ActionCount };

    void setUpTree();
    void addButtons();
    void onCurrentChanged(const QModelIndex& index);
    void setButtonAction(std::size_t action, const InboxAction& inboxAction);
    void submit(std::size_t action);
    void openMenu(QPoint position);

    const model::TraceIndex& m_index;
    model::ViewState& m_view;
    model::CommandSink& m_sink;
    const model::LiveStatus& m_live;
    QCheckBox* m_outOfModel;
    QLabel* m_hint;
    QTreeView* m_tree;
    std::array<QPushButton*, ActionCount> m_buttons{};
    std::array<InboxAction, ActionCount> m_buttonActions;  ///< What each button does with the current item.
};

}  // namespace qs::views
