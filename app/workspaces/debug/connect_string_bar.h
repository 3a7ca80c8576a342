// The bar at the top of the Debug tab. It shows the connect string and the number of connected programs, and copies the
// code that connects with each client library.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

class QLabel;
class QToolButton;

namespace qs::workspaces {

class ConnectStringBar : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 44;  ///< Unscaled pixels.

    /// `host` is the ensemble's listen address.
    ConnectStringBar(const model::ViewContext& context, const QString& host, QWidget* parent = nullptr);

    void refresh();

private:
    void fillCodeMenu(const QString& address);

    const model::ViewContext m_context;
    QToolButton* m_code;
    QLabel* m_count;
};

}  // namespace qs::workspaces
