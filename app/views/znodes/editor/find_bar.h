// Line for the text to find. Above the tree it filters the children of one znode by name, or searches names and data of
// all znodes, or those below one znode on demand. Above the editor it finds text in one value. Escape closes the line.
#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QToolButton;

namespace qs::app {

class FindBar : public QWidget {
    Q_OBJECT
public:
    /// Subtree: a search that costs servers something, so that typing alone does not start it.
    enum class Mode { Filter, Search, Subtree, Value };

    explicit FindBar(QWidget* parent = nullptr);

    /// Shows the bar for the znode at the path `folder`, and gives the bar the keyboard focus.
    void open(Mode mode, const QString& folder);
    /// Names another znode as the one that the bar is for.
    void setFolder(const QString& folder);
    Mode mode() const { return m_mode; }
    QString text() const;
    bool inData() const;
    /// `words`: the result so far, like "12 of 340"; `stoppable`: a search runs, so the button stops it instead of
    /// closing the bar.
    void setState(const QString& status, bool stoppable);

signals:
    /// The text or the box for data changed, or the bar was opened.
    void queryChanged();
    /// Mode::Subtree: the button was pressed, or Enter after a change. The text has a word.
    void startRequested();
    void stopRequested();
    /// Down or Enter was pressed: the keyboard focus goes to the matches.
    void resultsRequested();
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
    bool m_isChanged = false;  ///< the text, the box or the znode has changed since startRequested()
};

}  // namespace qs::app
