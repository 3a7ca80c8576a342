// View of the chosen znode's history, newest change first. Activating a change selects the proposal that made it. The
// data that a change wrote can be compared with the present ones, or taken into the editor.
#pragma once

#include <QWidget>
#include <string>

#include "app/model/clients/client_info.h"
#include "app/model/store/view_state.h"
#include "app/views/znodes/browser/history_model.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QTreeView;

namespace qs::app {

class HistoryView : public QWidget {
    Q_OBJECT
public:
    HistoryView(const TraceIndex& index, const ClientInfo& clients, ViewState& state, QWidget* parent = nullptr);

    void refresh(const std::string& path, trace::TxnRef head);
    /// Selects the change that the transaction `zxid` made, and its proposal, as soon as the change is listed.
    /// `isChildChange`: it is a change of a child, so changes of children are listed from now on.
    void select(Zxid zxid, bool isChildChange);

signals:
    /// The user wants to look at data that was written before, and perhaps to write them again.
    void editRequested(const std::string& bytes);
    /// The user wants to see data that was written before beside the present data. `title`: which data those are.
    void comparisonRequested(const QString& title, const std::string& bytes);

private:
    void updateControls();
    /// The data that the chosen change wrote; null: it wrote none.
    const tree::Data* selectedData() const;
    void goToProposal();

    const RecordStore& m_records;
    const ClientInfo& m_clients;
    ViewState& m_state;
    HistoryModel* m_model;
    QLabel* m_summary;
    QTreeView* m_view;
    QCheckBox* m_children;
    QPushButton* m_compare;
    QPushButton* m_editButton;
    QPushButton* m_goToButton;
    std::string m_path;
    Zxid m_pendingZxid;  ///< transaction whose change is selected as soon as it is listed; 0: none
};

}  // namespace qs::app
