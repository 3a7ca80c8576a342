// An answer to the question of a lesson: a circle and words, in a frame. Once the run has shown the answer, the right
// choice has a tick, and a wrong one that was chosen has a cross.
#pragma once

#include <QAbstractButton>

namespace qs::app {

class ChoiceButton : public QAbstractButton {
    Q_OBJECT
public:
    enum class Verdict { Ungraded, Correct, Incorrect };

    explicit ChoiceButton(const QString& label, QWidget* parent = nullptr);

    void setVerdict(Verdict verdict);
    Verdict verdict() const { return m_verdict; }

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QRect textBox(const QRect& whole) const;

    Verdict m_verdict = Verdict::Ungraded;
};

}  // namespace qs::app
