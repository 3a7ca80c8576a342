// Field of one line for a search, with a magnifying glass and the key that leads to it.
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;

namespace qs::app {

class SearchField : public QWidget {
    Q_OBJECT
public:
    /// `placeholder`: shown while the field is empty.
    explicit SearchField(const QString& placeholder, QWidget* parent = nullptr);

    QLineEdit& lineEdit() { return *m_lineEdit; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QLineEdit* m_lineEdit;
    QLabel* m_shortcutLabel;
};

}  // namespace qs::app
