// A single-line search field with a magnifying glass icon and a hint that shows its keyboard shortcut.
#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;

namespace qs::ui {

class SearchField : public QWidget {
    Q_OBJECT
public:
    explicit SearchField(const QString& placeholder, QWidget* parent = nullptr);

    QLineEdit& lineEdit() { return *m_lineEdit; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    QLineEdit* m_lineEdit;
    QLabel* m_shortcutLabel;
};

}  // namespace qs::ui
