#include "app/gui/tabs/start/protocol_choices.h"

#include <QCoreApplication>

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

struct ProtocolText {
    Q_DECLARE_TR_FUNCTIONS(ProtocolText)
};

}  // namespace

QList<ProtocolChoice> protocolChoices() {
    using enum SketchNode::Role;
    return {{Protocol::Zab,
             u"ZAB"_s,
             ProtocolText::tr("The protocol of ZooKeeper"),
             {{Leader, {0, -1}}, {Follower, {-1.15, 1}}, {Follower, {1.15, 1}}}},
            {Protocol::MultiPaxos,
             u"Multi-Paxos"_s,
             ProtocolText::tr("One Paxos instance per slot"),
             {{Follower, {0, -1}}, {Leader, {-1.15, 1}}, {Follower, {1.15, 1}}}},
            {Protocol::Raft,
             u"Raft"_s,
             ProtocolText::tr("The protocol of etcd"),
             {{Follower, {0, -1}}, {Follower, {-1.15, 1}}, {Leader, {1.15, 1}}}},
            {Protocol::Paxos,
             u"Paxos"_s,
             ProtocolText::tr("Choose a single value"),
             {{Proposer, {-1.8, -0.5}},
              {Proposer, {-1.8, 0.5}},
              {Acceptor, {0, -1}},
              {Acceptor, {0, 0}},
              {Acceptor, {0, 1}},
              {Learner, {1.8, 0}}}},
            {Protocol::Eventual,
             ProtocolText::tr("AP store"),
             ProtocolText::tr("No leader, always available"),
             {{Peer, {0, -1}}, {Peer, {-1.15, 1}}, {Peer, {1.15, 1}}}}};
}

}  // namespace qs::tabs
