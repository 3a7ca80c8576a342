// A one-line label that takes whatever width the layout has left, however long its text is.
#pragma once

#include "app/ui/widgets/label.h"

namespace qs::app {

class ElidedLabel : public Label {
public:
    explicit ElidedLabel(QWidget* parent = nullptr);

    QSize minimumSizeHint() const override;
};

}  // namespace qs::app
