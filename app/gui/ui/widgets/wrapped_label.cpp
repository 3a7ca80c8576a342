#include "app/gui/ui/widgets/wrapped_label.h"

#include <algorithm>

namespace qs::ui {

WrappedLabel::WrappedLabel(QWidget* parent) : Label(parent) {
    setWordWrap(true);
    setAlignment(Qt::AlignTop | Qt::AlignLeft);
}

void WrappedLabel::setWrappedText(const QString& newText) {
    if (newText == text()) return;

    setText(newText);
    updateMinimumHeight();
}

void WrappedLabel::resizeEvent(QResizeEvent* event) {
    Label::resizeEvent(event);
    updateMinimumHeight();
}

void WrappedLabel::updateMinimumHeight() {
    setMinimumHeight(0);  // Reset the minimum height first, because heightForWidth() never returns less than it.
    setMinimumHeight(std::max(0, heightForWidth(width())));  // heightForWidth() returns -1 until text is set.
}

}  // namespace qs::ui
