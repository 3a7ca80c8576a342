// Protects a widget from signals that its children emit while it is being destroyed.
#pragma once

#include <QWidget>

namespace qs::ui {

/// Call this in the destructor of a widget that contains an editable combo box, or a spin box without keyboard
/// tracking. ~QWidget() takes the focus from such a child, which then commits its text. The connections still exist at
/// that point, so a slot would run on the destroyed subclass.
inline void disconnectChildren(const QWidget& parent) {
    for (const QWidget* child : parent.findChildren<QWidget*>())
        child->disconnect(&parent);
}

}  // namespace qs::ui
