// The bar at the top of the Debug tab. It shows the connect string and the number of connected programs.
#pragma once

#include <QWidget>

#include "app/model/run/context.h"

class QLabel;

namespace qs::app {

class CodeText;

class AddressBar : public QWidget {
    Q_OBJECT
public:
    /// `host` is the ensemble's listen address.
    AddressBar(const Context& context, const QString& host, QWidget* parent = nullptr);

    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Context m_context;
    const QString m_host;
    QList<Endpoint> m_endpoints;  ///< The port is 0 if the node has never listened.
    CodeText* m_address;
    QLabel* m_count;
};

}  // namespace qs::app
