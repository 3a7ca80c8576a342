// Shows notices that are unrelated to the events of the run, such as a port being in use. The bar is in no layout, so a
// notice never moves another widget.
#pragma once

#include <QWidget>

class QToolButton;

namespace qs::ui {

class NoticeBar : public QWidget {
    Q_OBJECT
public:
    explicit NoticeBar(QWidget* parent);

    /// Shows `message` in the bar. An empty string clears the notice.
    void setNotice(const QString& message);
    const QString& notice() const { return m_message; }
    /// Returns the width needed to show the whole notice in at most two lines, or 0 if there is no notice.
    int preferredWidth() const;
    /// Returns whether a bar of this width would show the whole notice.
    bool fitsIn(int width) const;
    /// Returns the box around the notice, at the right end of the bar. The rest of the widget is blank.
    QRect noticeRect() const;

    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

signals:
    void closeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    bool hasTwoLines() const;
    int textWidth() const;
    void updateLayout();

    QString m_message;
    QToolButton* m_close;
};

}  // namespace qs::ui
