// Writes and reads of one click: write the next value to /hello, at any node or at a certain one, or read it
// there. A request at a certain node goes through a client that is connected to this node alone, and stays there while
// the node does not serve it.
#pragma once

#include <QObject>
#include <string>
#include <utility>

#include "app/model/clients/gui_client.h"
#include "app/model/clients/placed_clients.h"
#include "app/model/run/context.h"

class QAction;
class QMenu;
class QWidget;

namespace qs::app {

/// The value that follows: "a", "b", ... "z", "aa". A value that is not of this kind is followed by "a".
std::string valueAfter(const std::string& value);

/// Name of a client that stays at the node: each node has its own. `count`: number of the client at this node, from 1.
std::string clientNameAt(NodeId node, int count);

class Writer : public QObject {
    Q_OBJECT
public:
    static constexpr const char* DefaultPath = "/hello";

    /// `window` becomes the parent of this object and its dialogs.
    Writer(const Context& context, QWidget& window);

    void writeNext();
    /// The node at which writeNext() writes; none: any node that serves.
    NodeId nextNode() const;
    /// Writes the next value at this node.
    void writeNextAt(NodeId node);
    /// Reads DefaultPath at this node.
    void readAt(NodeId node);
    /// Starts one more client that stays at this node.
    void addClientAt(NodeId node);
    /// Asks for path, data and node, and writes. `node`: the node offered first; none: the node of writeNext().
    void showWriteDialog(NodeId node = {});
    /// Adds to the menu what clients can do at the node.
    void fillMenu(QMenu& menu, NodeId node);
    /// Adds to the menu what the client can do, and what can be done to it.
    void fillClientMenu(QMenu& menu, const SelectedClient& client);
    /// The reason for which nothing can be written now; empty: there is none.
    QString disabledReason() const;

private:
    struct WriteRequest {
        std::string path;
        std::string data;
        NodeId node;              ///< none: any node that serves
        std::string client = {};  ///< the client that writes; empty: one that suits the node
    };

    void write(const WriteRequest& params);
    /// Writes the next value to DefaultPath. `wanted`: where, and through which client.
    void writeNextValue(WriteRequest params);
    /// Submits the request of a client that stays at the node. Starts one if there is none.
    void submitAt(NodeId node, command::ClientRequest request);
    std::string clientAt(NodeId node) const;
    std::string newClientAt(NodeId node) const;
    command::ClientStart startCommand(NodeId node, const std::string& client) const;
    std::string nextValue() const;
    QString requestDisabledReason(const std::string& client) const;
    void handleResponse(const RequestOutcome& response);
    /// The data at the path as the newest node knows them; null: there is no such znode.
    const tree::Znode* find(const std::string& path) const;

    const Context m_context;
    QWidget& m_window;
    GuiClient m_client;
    std::string m_lastValue;  ///< value that was written last to DefaultPath; empty: none was
    /// Client and path of the last create, which may not be in any tree yet; empty: it has failed.
    std::pair<std::string, std::string> m_created;
};

}  // namespace qs::app
