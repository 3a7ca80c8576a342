// The caption below the main view. The first line describes what happened, and the second explains why and ends with a
// link. Text that overflows the first line continues on the second, and a long explanation gets a smaller font. The
// height is fixed, and the tooltip shows the full text.
#pragma once

#include <QWidget>

class QAction;
class QAbstractButton;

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
    static constexpr int Height = 62;  ///< Unscaled pixels.

    /// While `explain` is enabled, it is a link after the text. It may be null.
    explicit CaptionBar(QAction* explain = nullptr, QWidget* parent = nullptr);

    void setCaption(const CaptionContent& caption);
    /// Sets the question that the current run illustrates. The question is shown above every caption. An empty string
    /// hides it.
    void setRunQuestion(const QString& question);
    /// Shows `tally` at the right end and takes ownership of it.
    void setTally(QWidget* tally);
    /// Without the link, the explanation has the full width.
    void setLinkVisible(bool visible);
    /// Returns the area in which the text is drawn.
    QRect textRect() const;
    const CaptionContent& caption() const { return m_caption; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// A piece of text. The box is relative to textRect(), and only as wide as the text.
    struct TextRun {
        QString text;
        QFont font;
        QPalette::ColorRole color;
        QRect box;
    };

    bool showsLink() const;
    /// The last run is the second line, which may be empty.
    QList<TextRun> layOutText() const;
    /// Repaints the text, and moves the link to its end.
    void updateText();
    void updateAppearance();

    CaptionContent m_caption;
    QString m_question;   ///< See setRunQuestion().
    QWidget* m_textArea;  ///< Placeholder that reserves the space for the painted text.
    QAbstractButton* m_link;
    bool m_allowsLink = true;
};

}  // namespace qs::ui
