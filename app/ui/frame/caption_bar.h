// The bar below the picture that says in one line what happened, and in a second one why. What the first line has no
// room for goes on in the second. Its height never changes. The tooltip has the whole text.
#pragma once

#include <QWidget>

class QAction;
class QAbstractButton;
class QToolButton;

namespace qs::app {

struct CaptionContent {
    QString title;  ///< the event in a few words; may be empty
    QString what;
    QString why;  ///< may be empty
    bool operator==(const CaptionContent&) const = default;
};

/// The whole sentences at the beginning of the text that fit into `width`. If not even the first one fits, its
/// beginning with an ellipsis.
QString fitSentences(const QString& text, int width, const QFontMetrics& metrics);

/// The same for a line that goes on in the next one: if not even the first sentence fits, as many of its parts or words
/// as do.
QString firstLineOf(const QString& text, int width, const QFontMetrics& metrics);

class CaptionBar : public QWidget {
    Q_OBJECT
public:
    static constexpr int Height = 76;         ///< in pixels, to be scaled
    static constexpr int CompactHeight = 68;  ///< height in a low window

    /// The actions get buttons; null: there is none. `present` has one only while it is enabled.
    struct Actions {
        QAction* back = nullptr;
        QAction* forward = nullptr;
        QAction* why = nullptr;
        QAction* goLive = nullptr;
        QAction* pauseAtCaptions = nullptr;  ///< a switch beside the steps
    };
    CaptionBar(const Actions& actions, QWidget* parent = nullptr);

    void setCaption(const CaptionContent& caption);
    /// The question that the run answers; it stands above every sentence. Empty: there is none.
    void setTopic(const QString& question);
    /// The place of the lines.
    QRect textBox() const;
    const CaptionContent& caption() const { return m_caption; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool event(QEvent* event) override;

private:
    QToolButton* makeStepButton(QAction* action, const QString& name);
    QAbstractButton* makeButton(QAction* action, const QString& name);
    QAbstractButton* makeGoLiveButton(QAction* action);
    void updateAppearance();

    CaptionContent m_caption;
    QString m_topic;
    QWidget* m_textArea;  ///< takes the room in which the lines are painted
};

}  // namespace qs::app
