// The state that clients see instead of the peer's: while a delivered transaction is handled, the tree right after it;
// in read-only mode, the tree with everything logged.
#pragma once

#include "engine/zookeeper/tree/tree.h"

namespace qs::node {

struct View {
    tree::Tree tree;
    Zxid zxid;
};

}  // namespace qs::node
