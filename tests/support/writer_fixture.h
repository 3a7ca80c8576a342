// A simulator with a Writer attached, as in the GUI.
#pragma once

#include <QWidget>

#include "app/gui/views/playback/quick_write_controller.h"
#include "app/model/clients/placed_clients.h"
#include "tests/support/run_fixture.h"

namespace qs {

struct WriterFixture : RunFixture {
    QWidget window;
    views::QuickWriteController& writer = *new views::QuickWriteController(context, window);

    using RunFixture::RunFixture;
    /// Returns the last request of the single client pinned to the node.
    analysis::RequestOutcome lastAt(NodeId node) const {
        for (const model::PlacedClient& client : model::clientsAt(run.index.liveState(), run.clients.requests))
            if (client.node == node && client.lastRequest) return *client.lastRequest;
        return {};
    }
    std::string hello() const {
        const tree::Znode* znode = run.index.node(run.index.leader()).tree.find("/hello");
        return znode ? std::string(*znode->data) : std::string();
    }
};

}  // namespace qs
