// The message above the text in the znode editor, with buttons for the actions that the message offers.
#pragma once

#include <QElapsedTimer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace qs::views {

class EditorNotice : public QWidget {
    Q_OBJECT
public:
    enum class OfferedAction { None, Resolve, Create, Discard };
    enum class Kind { Other, Sent, Saved, SyntaxWarning, ReadOnly };

    explicit EditorNotice(QWidget* parent = nullptr);

    /// Replaces the message. An empty `text` hides the widget.
    void showMessage(const QString& text, OfferedAction offer = OfferedAction::None, Kind kind = Kind::Other);
    void clear() { showMessage({}); }
    /// Reports that a save is in flight.
    void showSaveInProgress();
    void showSyntaxWarning(OfferedAction offer);
    /// Sets the text that showSaveInProgress() uses while saves are delayed. An empty string restores the default.
    void setSaveDelayReason(const QString& reason);
    void setActionsEnabled(bool canOverwrite, bool canTakeTheirs);

    Kind kind() const { return m_kind; }
    /// Returns the time since the message appeared.
    qint64 ageMs() const { return m_age.elapsed(); }

signals:
    void comparisonRequested();
    void overwriteRequested();
    void createRequested();
    /// Emitted when the user asks to discard the edits. `consequence` is a sentence for the confirmation dialog.
    void discardRequested(const QString& consequence);

private:
    QLabel* m_label;
    QPushButton* m_compare;
    QPushButton* m_overwrite;
    QPushButton* m_theirs;
    QPushButton* m_create;
    QPushButton* m_discard;
    Kind m_kind = Kind::Other;
    QElapsedTimer m_age;
    QString m_delayReason;
};

}  // namespace qs::views
