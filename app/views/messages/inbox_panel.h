// Panel with the inboxes of all replicas, and with buttons that deliver, hold, release, drop or duplicate one item. So
// the user can schedule the run by hand: then time stands, and every message waits for the user.
#pragma once

#include <QTimer>
#include <QWidget>

#include "app/model/run/live_facts.h"
#include "app/model/store/command_sink.h"
#include "app/views/messages/inbox_model.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTreeView;

namespace qs::app {

class InboxPanel : public QWidget {
    Q_OBJECT
public:
    InboxPanel(const TraceIndex& index, ViewState& view, CommandSink& sink, LiveFacts& live, QWidget* parent = nullptr);

    void refreshNow();

protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Button {
        QPushButton* button;
        Offer offer;
    };

    QPushButton* makeButton(const QString& name, const QString& text);
    void makeView();
    void placeAll();
    void connectAll();
    void refreshSoon();
    void refreshButtons();
    void refreshByHand();
    void put(const Offer& offer, Button& button);
    void carryOut(const Button& button);
    void chosen(const QModelIndex& index);
    void openMenu(QPoint where);

    const TraceIndex& m_index;
    ViewState& m_view;
    CommandSink& m_sink;
    LiveFacts& m_live;
    InboxModel m_model;
    QTimer m_soon;
    QCheckBox* m_byHand;
    QCheckBox* m_outside;
    QLabel* m_hint;
    QTreeView* m_tree;
    Button m_deliver;
    Button m_hold;
    Button m_release;
    Button m_drop;
    Button m_duplicate;
};

}  // namespace qs::app
