// The commands that the topology canvas offers for nodes, links, messages and clients, as context menus and shortcuts.
#pragma once

#include <QCoreApplication>
#include <functional>
#include <optional>

#include "app/gui/views/topology/geometry.h"
#include "app/model/clients/placed_clients.h"
#include "app/model/index/trace_index.h"
#include "app/model/store/command_sink.h"
#include "app/model/store/view_state.h"

class QAction;
class QMenu;
class QWidget;

namespace qs::views {

/// Return the command that cuts or heals a link in both directions. If the second node ID is null, the command applies
/// to all links of the first node.
command::Command cutCommand(DirectedLink item);
command::Command healCommand(DirectedLink item);

/// What the button of an object on the stage does.
struct MainAction {
    QString objectName;
    QString text;
    command::Command command;
};

/// Builds the buttons' actions, the context menus and the shortcuts for the objects on the stage.
class TopologyCommands {
    Q_DECLARE_TR_FUNCTIONS(TopologyCommands)
public:
    TopologyCommands(const model::TraceIndex& index, model::ViewState& state, model::CommandSink& sink, QWidget& canvas)
        : m_index(index), m_state(state), m_sink(sink), m_canvas(canvas) {}

    /// Adds keyboard shortcuts to `widget` for crashing, restarting, cutting or healing the link returned by `focused`.
    /// If its second node ID is null, they apply to the first node.
    void addShortcuts(QWidget& widget, const std::function<DirectedLink()>& focused) const;
    /// Returns the name of the item, such as "Node 2". Returns an empty string if it does not exist.
    QString titleOf(const StageItem& item) const;
    /// Returns the item's most common fault, or its repair while that fault is active.
    std::optional<MainAction> mainActionOf(const StageItem& item) const;
    /// Fills the item's menu. Any item other than a node or a link also gets the actions of the whole ensemble.
    void fillItemMenu(QMenu& menu, const StageItem& item) const;
    /// Returns true if there are several sites, and the backend accepts a change of them.
    bool canMoveNodes() const;
    void moveNode(NodeId node, std::size_t site) const;
    /// Fills a message's context menu. Used only for Paxos, which tolerates the loss or duplication of any message.
    void fillMessageMenu(QMenu& menu, const model::InFlightMessage& message) const;
    /// Fills a client's context menu. `clientMenuCallback` must be set.
    void fillClientMenu(QMenu& menu, const model::SelectedClient& client) const;
    /// Cuts the links in both directions, as one action.
    void cutLinks(const std::vector<DirectedLink>& links) const;
    /// Delivers the message now, if the backend allows that.
    void deliverMessage(const model::InFlightMessage& message) const;

    std::function<void(QMenu&, NodeId)> nodeMenuCallback;  ///< Adds client requests to a node's menu. Optional.
    std::function<void(QMenu&, const model::SelectedClient&)> clientMenuCallback;  ///< Fills a client's menu. Optional.

private:
    /// Returns nullopt unless the item is a site that exists.
    std::optional<Site> siteOf(const StageItem& item) const;
    void fillNodeMenu(QMenu& menu, const model::NodeState& node) const;
    void fillSiteMenu(QMenu& menu, const Site& site) const;
    void addEnsembleItems(QMenu& menu) const;
    void addSiteItems(QMenu& menu, NodeId node) const;
    void fillMoreFaults(QMenu& menu, const model::NodeState& node) const;
    void fillLinkMenu(QMenu& menu, DirectedLink link) const;
    void addCutsAndDelays(QMenu& menu, DirectedLink link) const;
    void fillMessagesMenu(QMenu& menu, DirectedLink link) const;
    void fillDiskMenu(QMenu& menu, const model::NodeState& node) const;
    QAction* addCommand(QMenu& menu, const QString& text, const command::Command& command, bool enabled = true) const;

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    model::CommandSink& m_sink;
    QWidget& m_canvas;  ///< The parent of dialogs.
};

}  // namespace qs::views
