// A framed radio button for one answer to a lesson question. After the run reveals the answer, the correct choice shows
// a check mark, and an incorrect selection shows a cross.
#pragma once

#include <QAbstractButton>

namespace qs::tabs {

class ChoiceButton : public QAbstractButton {
    Q_OBJECT
public:
    enum class Verdict { Ungraded, Correct, Incorrect };

    explicit ChoiceButton(const QString& label);

    void setVerdict(Verdict verdict);
    Verdict verdict() const { return m_verdict; }

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRect textBox(const QRect& whole) const;

    Verdict m_verdict = Verdict::Ungraded;
};

}  // namespace qs::tabs
