// A single-line label that uses the width left over in its layout and elides text that does not fit.
#pragma once

#include "app/gui/ui/widgets/label.h"

namespace qs::ui {

class ElidedLabel : public Label {
public:
    explicit ElidedLabel(QWidget* parent = nullptr);

    QSize minimumSizeHint() const override;
};

}  // namespace qs::ui
