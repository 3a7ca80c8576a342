// Finds text that does not fit its widget in labels, buttons, tabs, headers, combo boxes and read-only line edits. An
// ElidedLabel shortens its text on purpose and is ignored.
#pragma once

#include <QAbstractButton>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QStyle>
#include <QStyleOptionComboBox>
#include <QTabBar>

#include "app/gui/ui/widgets/elided_label.h"

namespace qs::test {

namespace clipped {

using namespace Qt::StringLiterals;

inline QString describeClipping(const QString& name, const QString& text, int has, int needs) {
    return u"%1 \"%2\": has %3, needs %4"_s.arg(name, text).arg(has).arg(needs);
}

inline int widthOf(const QWidget& widget, const QString& text) {
    return widget.fontMetrics().size(Qt::TextShowMnemonic, text).width();
}

inline void inspect(const QLabel& label, QStringList& found) {
    if (label.text().isEmpty() || dynamic_cast<const ui::ElidedLabel*>(&label)) return;
    const int width = label.wordWrap() ? label.minimumSizeHint().width() : label.sizeHint().width();
    if (label.width() < width) found << describeClipping(u"label"_s, label.text(), label.width(), width);
    if (const auto* own = dynamic_cast<const ui::Label*>(&label); own && own->isElided())
        found << u"label \"%1\" is elided"_s.arg(label.text());
    const int height = label.wordWrap() ? label.heightForWidth(label.width()) : label.sizeHint().height();
    if (label.height() < height) found << describeClipping(u"height of label"_s, label.text(), label.height(), height);
}

inline void inspect(const QAbstractButton& button, QStringList& found) {
    if (button.text().isEmpty()) return;
    const int width = button.sizeHint().width();
    if (button.width() < width) found << describeClipping(u"button"_s, button.text(), button.width(), width);
}

inline void inspect(const QTabBar& bar, QStringList& found) {
    constexpr int Margins = 8;
    for (int i = 0; i < bar.count(); ++i) {
        const int width = widthOf(bar, bar.tabText(i)) + Margins;
        const int has = bar.tabRect(i).intersected(bar.rect()).width();
        if (bar.isTabVisible(i) && has < width) found << describeClipping(u"tab"_s, bar.tabText(i), has, width);
    }
}

inline void inspect(const QHeaderView& header, QStringList& found) {
    for (int i = 0; header.model() && i < header.count(); ++i) {
        if (header.isSectionHidden(i)) continue;
        const int width = header.sectionSizeHint(i);
        const QString text = header.model()->headerData(i, header.orientation()).toString();
        if (header.sectionSize(i) < width) found << describeClipping(u"header"_s, text, header.sectionSize(i), width);
    }
}

inline void inspect(const QComboBox& box, QStringList& found) {
    QStyleOptionComboBox option;
    option.initFrom(&box);
    option.subControls = QStyle::SC_All;
    const QRect field = box.style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, &box);
    const int width = widthOf(box, box.currentText());
    if (field.width() < width) found << describeClipping(u"box"_s, box.currentText(), field.width(), width);
}

/// An editable line scrolls with the cursor. Placeholder text and read-only text do not.
inline void inspect(const QLineEdit& line, QStringList& found) {
    constexpr int Margins = 4;
    const QString text = line.isReadOnly() && !line.text().isEmpty() ? line.text() : line.placeholderText();
    const int has = line.contentsRect().width();
    const int width = widthOf(line, text) + (text.isEmpty() ? 0 : Margins);
    if (has < width) found << describeClipping(u"line"_s, text, has, width);
}

}  // namespace clipped

/// Describes each clipped text in a visible widget, with the available and required size in pixels.
inline QStringList clippedTexts(const QWidget& window) {
    QStringList found;
    for (const QWidget* widget : window.findChildren<QWidget*>()) {
        if (!widget->isVisible()) continue;
        if (const auto* label = qobject_cast<const QLabel*>(widget)) clipped::inspect(*label, found);
        if (const auto* button = qobject_cast<const QAbstractButton*>(widget)) clipped::inspect(*button, found);
        if (const auto* bar = qobject_cast<const QTabBar*>(widget)) clipped::inspect(*bar, found);
        if (const auto* header = qobject_cast<const QHeaderView*>(widget)) clipped::inspect(*header, found);
        if (const auto* box = qobject_cast<const QComboBox*>(widget)) clipped::inspect(*box, found);
        if (const auto* line = qobject_cast<const QLineEdit*>(widget)) clipped::inspect(*line, found);
    }
    return found;
}

}  // namespace qs::test
