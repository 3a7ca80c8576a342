// Keeps the rows of a tree view where they are on the screen while rows above them come and go, as in a queue.
#pragma once

class QAbstractItemModel;
class QTreeView;

namespace qs::app {

/// Gives the view its model. A view that is scrolled to its top stays there. Requires: all rows have one height.
void setModelWithRowAnchor(QTreeView& view, QAbstractItemModel& model);

}  // namespace qs::app
