// Shows the connect string in the toolbar of the Debug tab, and copies the code that connects with each client library.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"

class QToolButton;

namespace qs::tabs {

class ConnectStringBar : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 44;  ///< Unscaled pixels.

    /// `host` is the ensemble's listen address.
    ConnectStringBar(const model::ViewContext& context, const QString& host);

    /// Shows or hides the button that copies code.
    void setOffersCode(bool offersCode);

private:
    void fillCodeMenu(const QString& address);

    const model::ViewContext m_context;
    QToolButton* m_code;
};

}  // namespace qs::tabs
