#include "app/gui/ui/widgets/elided_label.h"

namespace qs::ui {

ElidedLabel::ElidedLabel(QWidget* parent) : Label(parent) {
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

QSize ElidedLabel::minimumSizeHint() const {
    const QMargins margins = contentsMargins();
    return {fontMetrics().horizontalAdvance(u'…') + margins.left() + margins.right(),
            Label::minimumSizeHint().height()};
}

}  // namespace qs::ui
