// Shows two values of a znode side by side and read-only: in a conflict, in the history, or from two nodes.
#pragma once

#include <QWidget>
#include <string>

namespace qs::views {

/// A version of a znode's data, with a title that identifies it.
struct TitledZnodeData {
    QString title;
    std::string bytes;
};

/// Opens a dialog that shows both values in the same format, and returns.
void showSideBySide(const std::string& path, const TitledZnodeData& left, const TitledZnodeData& right,
                    QWidget* parent);

}  // namespace qs::views
