// The frame of a dialog: a heading, an optional introduction, a form, a place for an error, and the buttons.
#pragma once

#include <QDialog>
#include <QDialogButtonBox>
#include <QFormLayout>

#include "app/gui/ui/widgets/file_dialog.h"

class QLineEdit;

namespace qs::ui {

class Notice;

class FormDialog : public QDialog {
public:
    /// The dialog has only a Close button at first.
    FormDialog(const QString& title, const QString& introduction, QWidget* parent);

    QFormLayout& rows() const { return *m_form; }

protected:
    /// Makes the dialog open at this size and keep the height that the user gives it. Use it if a row can grow.
    void setInitialSize(QSize initial);
    /// Adds the default button, which accepts the dialog, and replaces Close with Cancel.
    QPushButton* addAcceptButton(const QString& name, const QString& text);
    /// An empty text hides the error.
    void setError(const QString& text);
    /// Adds a row with `field` and a button that fills it with a file or a folder. `adjust` may change the chosen path.
    /// Returns the row's layout.
    static QLayout* addPathRow(QFormLayout& form, const QString& label, QLineEdit* field, FileRequest::Kind kind,
                               const std::function<QString(const QString&)>& adjust = std::identity());

    bool event(QEvent* event) override;

    QFormLayout* const m_form = new QFormLayout;
    QDialogButtonBox* const m_buttons = new QDialogButtonBox(QDialogButtonBox::Close);

private:
    Notice* m_error;
    bool m_fitsRows = true;
};

}  // namespace qs::ui
