// Lists what the clients have seen up to the cursor, oldest first: their requests with the results, watch events,
// connections and faults. The list scrolls automatically until the user selects a row or scrolls up. Selecting a row
// selects its client in all views. Pressing Enter or double-clicking moves the timeline cursor to its outcome.
#pragma once

#include <QToolButton>
#include <QWidget>

#include "app/model/index/caption_causes.h"
#include "app/model/run/view_context.h"

class QLabel;
class QTableView;

namespace qs::tabs {

class RequestModel;

class RequestView : public QWidget {
    Q_OBJECT
public:
    explicit RequestView(const model::ViewContext& context);

    void refresh();
    void setFilter(const QString& text);
    /// Shows the paths below `path` relative to it.
    void setCommonParent(const std::string& path);
    /// The owner places this button.
    QToolButton* explainButton() const { return m_explain; }

signals:
    void explanationRequested(const qs::model::CaptionSubject& subject);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyStyle();
    void setUpTable();
    void connectTable();
    /// Returns nullopt unless the current row is a request or an expiry.
    std::optional<model::CaptionSubject> currentSubject() const;
    void fitColumns();
    void updatePlaceholder();

    const model::ViewContext m_context;
    RequestModel* m_model;
    QTableView* m_table;
    QLabel* m_placeholder;
    QToolButton* m_explain;
    QString m_filter;
    bool m_autoScroll = true;   ///< Keeps the newest request visible.
    bool m_refreshing = false;  ///< True during a refresh, when the current row can change without user input.
};

}  // namespace qs::tabs
