// The line above the workspace Debug: the address to which a program connects, and how many have done so.
#pragma once

#include <QWidget>

#include "app/model/run/context.h"

class QLabel;

namespace qs::app {

class CodeText;

class AddressBar : public QWidget {
    Q_OBJECT
public:
    /// `host`: the address at which the ensemble listens.
    AddressBar(const Context& context, const QString& host, QWidget* parent = nullptr);

    void refresh();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Context m_context;
    const QString m_host;
    QList<Endpoint> m_endpoints;  ///< port 0: the node has never listened
    CodeText* m_address;
    QLabel* m_count;
};

}  // namespace qs::app
