// A searchable list of all client requests and their results, oldest first. The list scrolls automatically until the
// user selects a request or scrolls up. Selecting a request selects its client in all views. Pressing Enter or
// double-clicking moves the timeline cursor to the request.
#pragma once

#include <QWidget>

#include "app/model/run/view_context.h"
#include "app/ui/widgets/single_shot_timer.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QTableView;
class QToolButton;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::workspaces {

class RequestModel;

class RequestView : public QWidget {
    Q_OBJECT
public:
    explicit RequestView(const model::ViewContext& context, QWidget* parent = nullptr);

    void refresh();
    void focusSearch();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyStyle();
    QWidget* createHeader();
    void setUpTable();
    void connectTable();
    void search();
    void showReadTracing();
    void updatePlaceholder();

    const model::ViewContext m_context;
    RequestModel* m_model;
    QLineEdit* m_search;
    QTableView* m_table;
    QLabel* m_placeholder;
    QLabel* m_title;
    ui::WrappedLabel* m_omitted;  ///< Explains which requests are not recorded.
    QCheckBox* m_traceReads;
    QToolButton* m_replay;
    bool m_wasTracingReads = false;
    bool m_autoScroll = true;   ///< Keeps the newest request visible.
    bool m_refreshing = false;  ///< True during a refresh, when the current row can change without user input.
    ui::SingleShotTimer m_searchTimer{this, &RequestView::search};
};

}  // namespace qs::workspaces
