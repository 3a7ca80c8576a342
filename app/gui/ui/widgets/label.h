// A QLabel that is safe for untrusted text. Use it instead of QLabel.
//
// The text is plain unless the caller sets another format. Long text cannot enlarge the window, because the label
// breaks long words and elides what does not fit. The tooltip and text() provide the full text.
#pragma once

#include <QLabel>

namespace qs::ui {

class Label : public QLabel {
public:
    explicit Label(QWidget* parent = nullptr);
    explicit Label(const QString& text, QWidget* parent = nullptr);

    /// Returns true if the text is elided.
    bool isElided() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    int heightForWidth(int width) const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the text truncated to the maximum length, but not yet elided to the current width.
    const QString& shownText() const;
    qsizetype maxLength() const;
    /// Returns true if the label must measure and draw shownText() itself.
    bool isRewritten() const;
    QSize sizeOfShownText(int width) const;
    int columns(int count) const;

    mutable QString m_source;             ///< The text from which m_shown was computed.
    mutable qsizetype m_sourceLimit = 0;  ///< The length limit with which m_shown was computed.
    mutable QString m_shown;
};

}  // namespace qs::ui
