// The requests of all clients with their answers, newest last, and a field that searches them. The list scrolls with
// new requests until the user selects one or looks at an older one. A selected request selects its client in all views;
// Enter or a double click shows its moment.
#pragma once

#include <QWidget>

#include "app/model/run/context.h"

class QLabel;
class QLineEdit;
class QTableView;

namespace qs::app {

class RequestModel;

class RequestView : public QWidget {
    Q_OBJECT
public:
    explicit RequestView(const Context& context, QWidget* parent = nullptr);

    void refresh();
    void focusSearch();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void applyStyle();
    QWidget* createHeader();
    void setUpTable();
    void connectTable();
    void search();
    void updatePlaceholder();

    const Context m_context;
    RequestModel* m_model;
    QLineEdit* m_search;
    QTableView* m_table;
    QLabel* m_placeholder;
    QLabel* m_title;
    QLabel* m_omitted;          ///< says which requests the list lacks
    bool m_autoScroll = true;   ///< the newest request stays in view
    bool m_refreshing = false;  ///< the current row may change without the user
};

}  // namespace qs::app
