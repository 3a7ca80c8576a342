// Keeps a tree view's rows at the same screen position while rows above them are inserted or removed, as happens in a
// queue.
#pragma once

class QAbstractItemModel;
class QTreeView;

namespace qs::views {

/// Sets the view's model and enables scroll anchoring. A view that is scrolled to the top stays there. All rows must
/// have the same height.
void setModelWithRowAnchor(QTreeView& view, QAbstractItemModel& model);

}  // namespace qs::views
