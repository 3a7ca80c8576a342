// The search bar. Above the tree, it filters one znode's children by name, searches the names and data of all znodes,
// or searches a subtree on request. Above the editor, it finds text in one value. Pressing Esc closes it.
#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace qs::views {

class FindBar : public QWidget {
    Q_OBJECT
public:
    /// Mode::Subtree sends requests to the servers, so that search does not start automatically as the user types.
    enum class Mode { Filter, Search, Subtree, Value };

    explicit FindBar(QWidget* parent = nullptr);

    /// Shows and focuses the bar for the znode at `folder`.
    void open(Mode mode, const QString& folder);
    /// Changes the znode to which the bar applies.
    void setScopePath(const QString& folder);
    Mode mode() const { return m_mode; }
    QString text() const;
    bool includesData() const;
    /// `status` is the result so far, such as "12 of 340". If `stoppable` is true, a search is running and the button
    /// stops it instead of closing the bar.
    void setStatus(const QString& status, bool stoppable);

signals:
    /// Emitted when the text or the data check box changes, or when the bar opens.
    void queryChanged();
    /// Emitted in Mode::Subtree when the user clicks Search, or presses Enter after a change. The text is not blank.
    void startRequested();
    void stopRequested();
    /// Emitted when Down or Enter is pressed, so that the focus can move to the matches.
    void focusResultsRequested();
    void closed();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void updatePlaceholder();
    void close();

    Mode m_mode = Mode::Filter;
    QLabel* m_scopeLabel;
    QLineEdit* m_edit;
    QCheckBox* m_data;
    QLabel* m_state;
    QToolButton* m_start;
    QToolButton* m_stop;
    bool m_isStoppable = false;  ///< True if m_stop stops a search instead of closing the bar.
    bool m_isChanged = false;    ///< True if the query or the scope has changed since startRequested().
};

}  // namespace qs::views
