// The workspace Debug: one's own program against the ensemble. At the left its data, in the middle who is connected and
// what was asked, at the right the ensemble and the faults for the selected client.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/model/clients/gui_client.h"
#include "app/model/run/context.h"
#include "app/ui/widgets/searchable.h"

class QLabel;
class QSplitter;

namespace qs::app {

class AddressBar;
class ClientFaults;
class EnsembleOverview;
class LockStatusBar;
class RequestView;
class SessionView;

/// What the window does for the page.
struct DebugHooks {
    QString host;                              ///< address at which the ensemble listens for programs
    std::function<QWidget*()> takeZnodePanel;  ///< gives the panel of znodes, which the page takes as its child
    std::function<void(const std::string&)> goToZnode;  ///< chooses the znode in that panel
    std::function<void(const std::string&)> showLock;   ///< opens the picture of the lock at that path
};

class DebugPage : public QWidget, public Searchable {
    Q_OBJECT
public:
    DebugPage(const Context& context, DebugHooks hooks, QWidget* parent = nullptr);

    void find() override;

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    QWidget* createSessionPane();
    void applyStyle();
    void layoutFaultColumn();
    void layoutColumns();
    void refreshLater();
    void refresh();
    void selectFirstClient();

    const Context m_context;
    const DebugHooks m_hooks;
    GuiClient m_client;
    AddressBar* m_address;
    QLabel* m_title;  ///< above the sessions
    SessionView* m_sessions;
    LockStatusBar* m_lock;
    RequestView* m_requests;
    EnsembleOverview* m_overview;
    ClientFaults* m_faults;
    QWidget* m_znodeContainer;  ///< holds the panel of znodes
    QSplitter* m_columns;
    QTimer m_refreshTimer;
    NodeId m_replica;  ///< replica whose sessions are shown: the leader, or the last one
};

}  // namespace qs::app
