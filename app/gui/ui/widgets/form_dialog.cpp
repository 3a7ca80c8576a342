#include "app/gui/ui/widgets/form_dialog.h"

#include <QEvent>
#include <QLineEdit>
#include <QPushButton>

#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/notice.h"
#include "app/gui/ui/widgets/page_header.h"
#include "app/gui/ui/widgets/window_placement.h"

namespace qs::ui {

using namespace Qt::StringLiterals;

FormDialog::FormDialog(const QString& title, const QString& introduction, QWidget* parent)
    : QDialog(parent), m_error(new Notice(u"dialogError"_s)) {
    constexpr int MinWidth = 440;
    setWindowTitle(title);

    auto* header = new PageHeader(u"dialog"_s);
    header->setTexts(title.simplified(), introduction);  // A path in the title may have line breaks.
    m_form->setHorizontalSpacing(16);
    m_form->setVerticalSpacing(8);
    QVBoxLayout* column = vbox(this, {24, 16, 24, 16}, {header, {m_form, 1}, m_error, m_buttons});
    if (title.isEmpty()) header->hide();
    column->setSpacing(14);
    column->addStrut(scaled(MinWidth));

    connect(m_buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

QPushButton* FormDialog::addAcceptButton(const QString& name, const QString& text) {
    m_buttons->setStandardButtons(QDialogButtonBox::Cancel);
    QPushButton* button = named(m_buttons->addButton(text, QDialogButtonBox::AcceptRole), name);
    button->setDefault(true);
    return button;
}

void FormDialog::setInitialSize(QSize initial) {
    m_fitsRows = false;
    resize(initial.boundedTo(maxSizeOnScreen(*this)));
}

void FormDialog::setError(const QString& text) {
    m_error->setMessage(text, Tone::Error);
}

QLayout* FormDialog::addPathRow(QFormLayout& form, const QString& label, QLineEdit* field, FileRequest::Kind kind,
                                const std::function<QString(const QString&)>& adjust) {
    auto* browse = new QPushButton(QDialog::tr("Browse..."));
    browse->setAutoDefault(false);
    QLayout* row = hbox({{field, 1}, browse});
    form.addRow(label, row);
    qobject_cast<QLabel*>(form.labelForField(row))->setBuddy(field);
    field->setAccessibleName(QString(label).remove(u'&'));

    connect(browse, &QPushButton::clicked, field, [=] {
        chooseFile(field, {.kind = kind, .title = field->accessibleName(), .folder = field->text()},
                   [=](const QString& path) { field->setText(adjust(path)); });
    });
    return row;
}

/// The height follows the rows that are shown, and the buttons stay on the screen.
bool FormDialog::event(QEvent* event) {
    // Any other event may delete the dialog.
    const bool changesLayout = event->type() == QEvent::Show || event->type() == QEvent::LayoutRequest;
    if (!changesLayout || !m_fitsRows) return QDialog::event(event);

    const bool result = QDialog::event(event);
    resize(width(), std::min(layout()->totalHeightForWidth(width()), maxSizeOnScreen(*this).height()));
    if (isVisible()) ensureOnScreen(*this);
    return result;
}

}  // namespace qs::ui
