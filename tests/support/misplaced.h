// Finds widgets that extend beyond their parent or overlap each other.
#pragma once

#include <QAbstractScrollArea>
#include <QWidget>

#include "app/gui/ui/frame/resize_grip.h"

namespace qs::test {

namespace misplaced {

using namespace Qt::StringLiterals;

inline QString nameOf(const QWidget& widget) {
    const QString text = widget.property("text").toString();
    return u"%1 '%2'%3"_s.arg(QString::fromLatin1(widget.metaObject()->className()), widget.objectName(),
                              text.isEmpty() ? QString() : u" \"%1\""_s.arg(text));
}

inline QString rectText(const QRect& rect) {
    return u"%1,%2 %3x%4"_s.arg(rect.x()).arg(rect.y()).arg(rect.width()).arg(rect.height());
}

/// Returns true if the widget is the viewport of a scroll area.
inline bool scrolls(const QWidget& widget) {
    const auto* area = qobject_cast<const QAbstractScrollArea*>(widget.parentWidget());
    return area && area->viewport() == &widget;
}

/// Returns true for Qt's composite widgets, which lay out their own parts.
inline bool isQtComposite(const QWidget& widget) {
    for (const char* name : {"QComboBox", "QLineEdit", "QAbstractSpinBox", "QAbstractScrollArea", "QTabWidget"})
        if (widget.inherits(name)) return true;
    return false;
}

}  // namespace misplaced

/// Describes each visible widget that is not fully inside its parent, and each pair of overlapping siblings. Ignores
/// the contents of scroll areas and resize grips.
inline QStringList misplacedWidgets(const QWidget& window) {
    using namespace misplaced;
    QStringList found;
    QList<const QWidget*> all{&window};
    for (const QWidget* each : window.findChildren<QWidget*>())
        all << each;
    for (const QWidget* parent : all) {
        if (!parent->isVisible() || scrolls(*parent) || isQtComposite(*parent)) continue;
        QList<const QWidget*> inside;
        for (const QWidget* child : parent->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
            if (!child->isVisible() || child->isWindow() || dynamic_cast<const ui::ResizeGrip*>(child)) continue;
            const QRect bounds = child->geometry();
            if (!parent->rect().contains(bounds) && !bounds.isEmpty())
                found << u"%1 at %2 is outside %3 at %4"_s.arg(nameOf(*child), rectText(bounds), nameOf(*parent),
                                                               rectText(parent->rect()));
            for (const QWidget* other : inside)
                if (bounds.intersects(other->geometry()))
                    found << u"%1 at %2 overlaps %3 at %4"_s.arg(nameOf(*child), rectText(bounds), nameOf(*other),
                                                                 rectText(other->geometry()));
            inside << child;
        }
    }
    return found;
}

}  // namespace qs::test
