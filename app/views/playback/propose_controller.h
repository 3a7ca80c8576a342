// Submits values to the proposers of a Paxos ensemble. Each click gives the next value to the next proposer.
#pragma once

#include <QObject>
#include <array>

#include "app/model/run/context.h"

class QMenu;

namespace qs::app {

class ProposeController : public QObject {
    Q_OBJECT
public:
    static constexpr std::array Values{"tea", "coffee", "cocoa", "milk", "juice", "water"};

    ProposeController(const Context& context, QObject* parent);

    /// Returns the running proposer with the lowest ballot, or a null ID if no proposer is running.
    NodeId nextProposer() const;
    /// Returns the first of Values that has not been proposed yet, or the first value if all have been.
    std::string nextValue() const;
    /// Returns why nothing can be proposed, or an empty string if proposing is possible.
    QString disabledReason() const;
    /// Returns the command that proposeNext() submits. Requires disabledReason() to be empty.
    command::Propose nextCommand() const { return propose(nextProposer(), nextValue()); }
    void proposeNext();
    /// Returns the label for proposeNext(). Requires disabledReason() to be empty.
    QString nextLabel() const { return labelFor(nextProposer(), nextValue()); }
    /// Adds menu items that make the proposer `node` propose each of the first few values.
    void fillMenu(QMenu& menu, NodeId node);

private:
    QString labelFor(NodeId node, const std::string& value) const;
    static command::Propose propose(NodeId node, const std::string& value) {
        return {command::selectNode(node), value};
    }

    const Context m_context;
};

}  // namespace qs::app
