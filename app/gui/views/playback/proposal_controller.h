// Submits values to the proposers of a Paxos ensemble. Each click submits a new value to the next proposer.
#pragma once

#include <QObject>
#include <array>

#include "app/model/run/view_context.h"

class QMenu;

namespace qs::views {

class ProposalController : public QObject {
    Q_OBJECT
public:
    static constexpr std::array SampleValues{"tea", "coffee", "cocoa", "milk", "juice", "water"};

    ProposalController(const model::ViewContext& context, QObject* parent);

    /// Returns the running proposer with the lowest ballot, or a null ID if no proposer is running.
    NodeId nextProposer() const;
    /// Returns the first sample value that has not been proposed yet. If all have been proposed, returns the first one.
    std::string nextValue() const;
    /// Returns why nothing can be proposed, or an empty string if proposing is possible.
    QString disabledReason() const;
    /// Returns the command that proposeNextValue() submits. Requires disabledReason() to be empty.
    command::Propose nextCommand() const { return makeProposeCommand(nextProposer(), nextValue()); }
    void proposeNextValue();
    /// Returns the label for proposeNextValue(). Requires disabledReason() to be empty.
    QString nextProposalLabel() const { return labelFor(nextProposer(), nextValue()); }
    /// Adds menu items that make the proposer `node` propose one of the first few sample values.
    void fillMenu(QMenu& menu, NodeId node);

private:
    QString labelFor(NodeId node, const std::string& value) const;
    static command::Propose makeProposeCommand(NodeId node, const std::string& value) {
        return {command::selectNode(node), value};
    }

    const model::ViewContext m_context;
};

}  // namespace qs::views
