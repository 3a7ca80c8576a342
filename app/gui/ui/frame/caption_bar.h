// The caption below the main view. The first line describes what happened, and the second explains why. Text that
// overflows the first line continues on the second. The height is fixed, and the tooltip shows the full text.
#pragma once

#include <QWidget>

class QAction;
class QAbstractButton;
class QToolButton;

namespace qs::ui {

struct CaptionContent {
    QString title;  ///< Short summary of the event. May be empty.
    QString description;
    QString explanation;  ///< May be empty.
    bool operator==(const CaptionContent&) const = default;
};

/// Returns the leading complete sentences of `text` that fit in `width`. If even the first sentence is too wide,
/// returns the elided text.
QString fitSentences(const QString& text, int width, const QFont& font);

/// Returns the part of `text` to show on the first line when the rest wraps to a second line. Keeps as many complete
/// sentences as fit in `width`. If the first sentence is too wide, breaks it after a clause or a word.
QString firstLineOf(const QString& text, int width, const QFont& font);

class CaptionBar : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 58;  ///< Unscaled pixels.

    /// Each non-null action gets a button. The button for `goLive` is visible only while the action is enabled.
    struct Actions {
        QAction* back = nullptr;
        QAction* forward = nullptr;
        QAction* explain = nullptr;
        QAction* goLive = nullptr;
        /// Toggles pausing the run at each new caption. Its button is next to the step buttons.
        QAction* pauseAtCaptions = nullptr;
    };
    CaptionBar(const Actions& actions, QWidget* parent = nullptr);

    void setCaption(const CaptionContent& caption);
    /// Sets the question that the current run illustrates. The question is shown above every caption. An empty string
    /// hides it.
    void setRunQuestion(const QString& question);
    /// Shows `tally` at the right end, behind a divider, and takes ownership of it.
    void setTally(QWidget* tally);
    /// Without the buttons, the text has the full width.
    void setButtonsVisible(bool visible);
    /// Returns the area in which the text is drawn.
    QRect textRect() const;
    const CaptionContent& caption() const { return m_caption; }

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    QToolButton* makeStepButton(QAction* action, const QString& name);
    QAbstractButton* makeButton(QAction* action, const QString& name);
    QAbstractButton* makeGoLiveButton(QAction* action);
    void updateAppearance();

    CaptionContent m_caption;
    QString m_question;  ///< See setRunQuestion().
    QWidget* m_leftButtons = new QWidget(this);
    QWidget* m_rightButtons = new QWidget(this);
    QWidget* m_tally = nullptr;
    QWidget* m_textArea;  ///< Placeholder that reserves the space for the painted text.
};

}  // namespace qs::ui
