// A confirmation dialog for a destructive action. If another action needs confirmation while the dialog is open, the
// user's answer applies to the newer action.
#pragma once

#include <QDialog>
#include <QPointer>
#include <functional>

namespace qs::window {

class Confirmation : public QObject {
    Q_OBJECT
public:
    /// `window` is the parent of the dialog, and `name` is its object name.
    Confirmation(QWidget& window, QString name) : m_window(window), m_name(std::move(name)) {}

    void ask(const QString& title, const QString& text, const QString& button, std::function<void()> onConfirmed);

signals:
    void canceled();

private:
    QWidget& m_window;
    const QString m_name;
    QPointer<QDialog> m_dialog;
    std::function<void()> m_confirmed;
};

}  // namespace qs::window
