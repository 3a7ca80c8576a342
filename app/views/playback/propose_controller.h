// Hands values to the proposers of a Paxos ensemble: with one click the next value to the next proposer.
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

    /// The proposer that takes the next value: of those that run, the one with the lowest ballot. None: none runs.
    NodeId nextProposer() const;
    /// The first of Values that no proposer has had yet; after the last one, the first again.
    std::string nextValue() const;
    /// The reason for which nothing can be proposed now; empty: there is none.
    QString disabledReason() const;
    /// The command that proposeNext() gives. Requires: disabledReason().isEmpty().
    command::Propose nextCommand() const { return propose(nextProposer(), nextValue()); }
    void proposeNext();
    /// The words for the deed of proposeNext(). Requires: disabledReason().isEmpty().
    QString nextLabel() const { return labelFor(nextProposer(), nextValue()); }
    /// Adds an entry for each of the first values to the menu. `node`: a proposer.
    void fillMenu(QMenu& menu, NodeId node);

private:
    QString labelFor(NodeId node, const std::string& value) const;
    static command::Propose propose(NodeId node, const std::string& value) {
        return {command::selectNode(node), value};
    }

    const Context m_context;
};

}  // namespace qs::app
