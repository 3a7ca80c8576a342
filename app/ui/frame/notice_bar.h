// The place for notices: sentences for the user that are about no event of the run, such as a port in use. It stands in
// the strip of the tabs and has the same size with and without a notice, so that nothing moves.
#pragma once

#include <QWidget>

class QToolButton;

namespace qs::app {

class NoticeBar : public QWidget {
    Q_OBJECT
public:
    explicit NoticeBar(QWidget* parent);

    /// Empty: there is no notice.
    void setNotice(const QString& message);
    const QString& notice() const { return m_message; }
    /// Width in which the whole notice stands in at most two lines; 0 without a notice.
    int preferredWidth() const;
    /// The place of the notice, at the right end of the bar. The widget around it is empty.
    QRect noticeRect() const;

    QSize sizeHint() const override { return minimumSizeHint(); }
    QSize minimumSizeHint() const override;

signals:
    void closeRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    bool event(QEvent* event) override;

private:
    int textWidth() const;
    void updateLayout();

    QString m_message;
    QToolButton* m_close;
};

}  // namespace qs::app
