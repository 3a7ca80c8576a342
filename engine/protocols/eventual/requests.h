// What ZooKeeper's requests mean in the AP store. Each function looks only at one server's data, so two servers can
// both accept the creation of the same znode.
#pragma once

#include <optional>

#include "engine/base/phrases.h"
#include "engine/protocols/eventual/versions.h"
#include "engine/zookeeper/codec/client_protocol.h"

namespace qs::eventual {

/// Returns the reason why this store cannot serve a request that needs totally ordered writes, or Phrase::None if the
/// request is supported.
Phrase unsupportedReason(const codec::Request& request);

struct PreparedWrite {
    tree::ErrorCode error = tree::ErrorCode::Ok;
    tree::TxnBody body;  ///< the change to make if there is no error
};
/// Validates a create, setData or delete request against `tree`, and builds the change without applying it. Returns
/// nullopt for any other request. unsupportedReason() must have returned Phrase::None for `request`.
std::optional<PreparedWrite> prepareWrite(const codec::Request& request, const tree::Tree& tree);

/// Returns true for exists, getData and getChildren.
bool readsZnode(const codec::Request& request);
/// Executes a supported request that is not a write, fills in `reply`, and returns the result code.
tree::ErrorCode executeRead(const codec::Request& request, const Versions& versions, codec::ReplyBody& reply);

}  // namespace qs::eventual
