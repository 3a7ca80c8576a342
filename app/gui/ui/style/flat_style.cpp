#include "app/gui/ui/style/flat_style.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPainterPath>
#include <QScreen>
#include <QStyleOption>
#include <QTabBar>
#include <algorithm>

#include "app/common/strings/plain_text.h"
#include "app/gui/ui/style/distinct_text.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/painting.h"

namespace qs::ui {

namespace {

constexpr int MaxToolTipWidth = 520;
constexpr int MaxToolTipLines = 24;
constexpr qsizetype MaxToolTipLength = 1200;
constexpr qsizetype MaxMessageLength = 720;
constexpr int MaxMenuItemWidth = 720;
constexpr int MaxComboBoxWidth = 440;
constexpr qreal Radius = 6;
constexpr int ControlHeight = 32;
constexpr int MenuInset = 4;       ///< Padding between a menu's frame and its items, in pixels.
constexpr int FieldInset = 8;      ///< Padding between an input field's frame and its text, in pixels.
constexpr int BuiltInInset = 2;    ///< The part of FieldInset that Qt already adds.
constexpr int CellInset = 6;       ///< Padding between the edge of a list or table cell and its text, in pixels.
constexpr int ItemRowPadding = 4;  ///< Total vertical padding of a row.
constexpr int MinSliderLength = 24;
constexpr int ArrowSize = 12;  ///< Size of the drop-down arrow.
constexpr int LabelGap = 8;

bool isEnabled(const QStyleOption& option) {
    return option.state & QStyle::State_Enabled;
}

bool isHovered(const QStyleOption& option) {
    return (option.state & QStyle::State_MouseOver) && isEnabled(option);
}

QColor arrowColor(const QStyleOption& option, bool isActive) {
    return option.palette.color(isActive ? QPalette::Active : QPalette::Disabled, QPalette::ButtonText);
}

QColor borderColor(const QStyleOption& option) {
    if (!isEnabled(option)) return option.palette.color(QPalette::Mid);
    return option.palette.color(option.state & QStyle::State_HasFocus ? QPalette::Link : QPalette::Dark);
}

bool isDefaultButton(const QStyleOption& option) {
    const auto* button = qstyleoption_cast<const QStyleOptionButton*>(&option);
    return button && button->features.testFlag(QStyleOptionButton::DefaultButton) && isEnabled(option);
}

void paintButton(QPainter& painter, const QStyleOption& option) {
    const bool down = option.state & (QStyle::State_Sunken | QStyle::State_On);
    const bool over = isHovered(option);
    const bool focused = option.state & QStyle::State_HasFocus;
    const QPalette& colors = option.palette;

    if (isDefaultButton(option)) {
        const QColor fill = colors.color(QPalette::Link).darker(down || over ? 106 : 100);
        paintRoundedBox(painter, option.rect, fill, fill);
        if (focused) paintRoundedBox(painter, option.rect.adjusted(2, 2, -2, -2), fill, colors.color(QPalette::Base));
        return;
    }

    // The round corners of a segment are outside the button where it has a neighbor.
    const auto joined = option.styleObject && !focused
                            ? option.styleObject->property(JoinedEdgesProperty).value<Qt::Edges>()
                            : Qt::Edges();
    const auto overhang = [joined](Qt::Edge edge) { return joined.testFlag(edge) ? qCeil(Radius) + 1 : 0; };
    const auto releasedFill = over ? QPalette::AlternateBase : QPalette::Base;
    const auto fill = down ? QPalette::Midlight : releasedFill;
    paintRoundedBox(painter, option.rect.adjusted(-overhang(Qt::LeftEdge), 0, overhang(Qt::RightEdge), 0),
                    colors.color(fill), borderColor(option), focused ? 2 : 1);

    if (joined.testFlag(Qt::LeftEdge)) painter.fillRect(0, 0, 1, option.rect.height(), borderColor(option));
}

/// A frameless tool button has a background only while it is pressed, checked, hovered or focused.
void paintToolButton(QPainter& painter, const QStyleOption& option) {
    if (!(option.state & QStyle::State_AutoRaise)) return paintButton(painter, option);

    const bool active = option.state & (QStyle::State_Sunken | QStyle::State_On);
    const bool focused = option.state & QStyle::State_HasFocus;
    if (!active && !isHovered(option) && !focused) return;

    const QColor fill = option.palette.color(active ? QPalette::Midlight : QPalette::AlternateBase);
    paintRoundedBox(painter, option.rect, fill, focused ? option.palette.color(QPalette::Link) : fill, focused ? 2 : 1);
}

/// Outlines check boxes and radio buttons in dark themes, where Fusion's outline is too dark to see.
void outlineBox(QPainter& painter, const QStyleOption& option, bool round) {
    if (option.palette.color(QPalette::Window).lightness() >= 128) return;

    const QColor line = option.palette.color(isEnabled(option) ? QPalette::PlaceholderText : QPalette::Mid);
    const QRectF frame = QRectF(option.rect).adjusted(0.5, 0.5, -0.5, -0.5);

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(line, 1));
    if (round) {
        painter.drawEllipse(frame);
    } else {
        painter.drawRoundedRect(frame, 1.5, 1.5);
    }
    painter.restore();
}

void paintTab(QPainter& painter, const QStyleOption& option) {
    const bool selected = option.state & QStyle::State_Selected;
    const bool over = (option.state & QStyle::State_MouseOver) && !selected;
    if (over) painter.fillRect(option.rect, option.palette.color(QPalette::AlternateBase));

    QRect line = option.rect;
    line.setTop(line.bottom() - 1);
    if (selected) painter.fillRect(line, option.palette.color(QPalette::Link));
}

void paintBottomLine(QPainter& painter, const QStyleOption& option) {
    painter.fillRect(option.rect.left(), option.rect.bottom(), option.rect.width(), 1,
                     option.palette.color(QPalette::Mid));
}

/// Returns the mask of a rounded popup.
QRegion roundedRegion(const QRect& rect) {
    QPainterPath path;
    path.addRoundedRect(rect, Radius, Radius);
    return QRegion(path.toFillPolygon().toPolygon());
}

void paintComboBox(QPainter& painter, const QStyleOptionComboBox& box, const QRect& arrow) {
    if (box.editable) {
        paintRoundedBox(painter, box.rect, box.palette.color(QPalette::Base), borderColor(box));
    } else if (box.frame) {
        paintButton(painter, box);
    }

    const qreal side = std::min(arrow.width(), arrow.height()) * 0.7;
    const QRectF iconRect(QRectF(arrow).center() - QPointF(side, side) / 2, QSizeF(side, side));
    paintIcon(painter, Icon::DropDown, iconRect, arrowColor(box, isEnabled(box)));
}

void paintSpinBox(QPainter& painter, const QStyleOptionSpinBox& box, const QRect& up, const QRect& down) {
    paintRoundedBox(painter, box.rect, box.palette.color(QPalette::Base), borderColor(box));
    if (box.buttonSymbols == QAbstractSpinBox::NoButtons) return;

    const auto paintArrow = [&](const QRect& iconRect, QAbstractSpinBox::StepEnabledFlag step, int degrees) {
        const bool canStep = isEnabled(box) && box.stepEnabled.testFlag(step);
        const qreal side = scaled(ArrowSize);
        painter.save();
        painter.translate(QRectF(iconRect).center());
        painter.rotate(degrees);
        paintIcon(painter, Icon::DropDown, {-side / 2, -side / 2, side, side}, arrowColor(box, canStep));
        painter.restore();
    };

    paintArrow(up, QAbstractSpinBox::StepUpEnabled, 180);
    paintArrow(down, QAbstractSpinBox::StepDownEnabled, 0);
}

/// Returns the geometry of a subcontrol of a scroll bar without arrow buttons.
QRect scrollBarPart(const QStyleOptionSlider& bar, QStyle::SubControl part) {
    const bool horizontal = bar.orientation == Qt::Horizontal;
    const int length = horizontal ? bar.rect.width() : bar.rect.height();
    const qint64 range = qint64{bar.maximum} - bar.minimum;
    const int wanted = range > 0 ? static_cast<int>(qint64{bar.pageStep} * length / (range + bar.pageStep)) : length;
    const int slider = std::clamp(wanted, std::min(MinSliderLength, length), length);

    const int start =
        QStyle::sliderPositionFromValue(bar.minimum, bar.maximum, bar.sliderPosition, length - slider, bar.upsideDown);
    const auto piece = [&](int from, int size) {
        return horizontal ? QRect(from, 0, size, bar.rect.height()) : QRect(0, from, bar.rect.width(), size);
    };

    switch (part) {
        case QStyle::SC_ScrollBarSlider:
            return piece(start, slider);
        case QStyle::SC_ScrollBarSubPage:
            return piece(0, start);
        case QStyle::SC_ScrollBarAddPage:
            return piece(start + slider, length - start - slider);
        case QStyle::SC_ScrollBarGroove:
            return piece(0, length);
        default:
            return {};
    }
}

void paintScrollBar(QPainter& painter, const QStyleOptionSlider& bar) {
    painter.fillRect(bar.rect, bar.palette.color(QPalette::Window));
    if (bar.maximum <= bar.minimum) return;

    const QRectF slider = QRectF(scrollBarPart(bar, QStyle::SC_ScrollBarSlider)).adjusted(2, 2, -2, -2);
    const bool held = bar.state & QStyle::State_Sunken;

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal radius = std::min(slider.width(), slider.height()) / 2;
    drawRoundedRect(painter, Qt::NoPen, bar.palette.color(held ? QPalette::PlaceholderText : QPalette::Dark), slider,
                    radius);
    painter.restore();
}

/// Whether a click anywhere on the tool button opens its menu.
bool opensMenu(const QStyleOptionToolButton& button) {
    return button.features.testFlag(QStyleOptionToolButton::HasMenu) &&
           !button.features.testFlag(QStyleOptionToolButton::MenuButtonPopup);
}

/// Returns true if the button needs a drop-down arrow. A button labeled with a single symbol does not.
bool hasArrow(const QStyleOptionToolButton& button) {
    return opensMenu(button) && button.text.size() > 1;
}

void paintDropDownArrow(QPainter& painter, const QStyleOption& option) {
    const int side = scaled(ArrowSize);
    const QRectF iconRect(option.rect.right() - side - scaled(5), option.rect.center().y() - side / 2.0 + 1, side,
                          side);
    paintIcon(painter, Icon::DropDown, iconRect, arrowColor(option, isEnabled(option)));
}

/// Paints the button's icon and text centered, with a gap between them.
void paintButtonLabel(QPainter& painter, const QStyleOptionButton& button, const QStyle& style) {
    const bool enabled = isEnabled(button);
    const int textWidth = button.fontMetrics.size(Qt::TextShowMnemonic, button.text).width();
    const QSize icon = button.icon.isNull() ? QSize(0, 0) : button.iconSize;
    const int gap = icon.isEmpty() || button.text.isEmpty() ? 0 : LabelGap;
    const int left = button.rect.x() + (button.rect.width() - icon.width() - gap - textWidth) / 2;
    const QRect iconBox(QPoint(left, button.rect.center().y() - icon.height() / 2 + 1), icon);

    if (!icon.isEmpty())
        button.icon.paint(&painter, iconBox, Qt::AlignCenter, enabled ? QIcon::Normal : QIcon::Disabled);

    const QRect text(left + icon.width() + gap, button.rect.y(), textWidth + 1, button.rect.height());
    const bool isChecked = button.state & QStyle::State_On;
    const auto plainRole = isChecked ? QPalette::Link : QPalette::ButtonText;
    style.drawItemText(&painter, text, Qt::AlignCenter | Qt::TextShowMnemonic, button.palette, enabled, button.text,
                       isDefaultButton(button) ? QPalette::HighlightedText : plainRole);
}

bool isToolTip(const QObject* object) {
    const auto* label = qobject_cast<const QLabel*>(object);
    return label && label->windowType() == Qt::ToolTip;
}

/// Wraps a tooltip at its maximum width. Qt wraps plain text only at the width of the screen.
void wrapToolTip(QLabel& tip) {
    const bool isTooLarge = tip.width() >= tip.maximumWidth() || tip.text().count(u'\n') >= MaxToolTipLines;
    if (!tip.wordWrap() && !isTooLarge) return;

    tip.setText(toWrappableText(tip.text(), MaxToolTipLength));
    tip.setWordWrap(true);

    const int width =
        std::min(tip.fontMetrics().size(0, tip.text()).width() + 4 * tip.margin() + 4, tip.maximumWidth());
    tip.resize(width, tip.heightForWidth(width));
    tip.move(tip.x(), std::max(0, std::min(tip.y(), tip.screen()->geometry().bottom() - tip.height())));
}

}  // namespace

void paintRoundedBox(QPainter& painter, const QRect& rect, const QColor& fill, const QColor& line, qreal width) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal inset = width / 2;
    const qreal radius = std::min(Radius, rect.height() / 4.0);
    drawRoundedRect(painter, QPen(line, width), fill, QRectF(rect).adjusted(inset, inset, -inset, -inset), radius);
    painter.restore();
}

FlatStyle::FlatStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

/// Adjusts the focus, the text format and the size limits of the standard widgets, and installs eventFilter().
void FlatStyle::polish(QWidget* widget) {
    QProxyStyle::polish(widget);

    const bool isField = qobject_cast<QAbstractSpinBox*>(widget) || qobject_cast<QComboBox*>(widget);
    if (isField && widget->focusPolicy() == Qt::WheelFocus) widget->setFocusPolicy(Qt::StrongFocus);
    if (isField || qobject_cast<QTabBar*>(widget)) widget->installEventFilter(this);
    if (auto* view = qobject_cast<QAbstractItemView*>(widget))
        view->setTabKeyNavigation(false);  // Tab must leave a table.

    if (qobject_cast<QDialog*>(widget)) {
        widget->setBackgroundRole(QPalette::Base);
        widget->setAutoFillBackground(true);
    }

    auto* label = qobject_cast<QLabel*>(widget);
    // Qt creates the labels of tooltips and standard dialogs itself, and would render any text that looks like HTML.
    if (label && label->textFormat() == Qt::AutoText) label->setTextFormat(Qt::PlainText);
    if (isToolTip(widget)) {
        widget->setMaximumWidth(scaled(MaxToolTipWidth));
        widget->installEventFilter(this);
    }

    if (auto* box = qobject_cast<QMessageBox*>(widget)) box->setText(toWrappableText(box->text(), MaxMessageLength));

    // A field's label is as tall as the field, so that their baselines align.
    const QWidget* field = label ? label->buddy() : nullptr;
    if (field && field->focusProxy()) field = field->focusProxy();
    if (qobject_cast<const QComboBox*>(field) || qobject_cast<const QAbstractSpinBox*>(field) ||
        qobject_cast<const QLineEdit*>(field))
        label->setMinimumHeight(scaled(ControlHeight));
}

/// Prevents accidental changes while scrolling a page. Combo boxes, tab bars and unfocused spin boxes ignore the mouse
/// wheel.
bool FlatStyle::eventFilter(QObject* watched, QEvent* event) {
    if (isToolTip(watched)) {
        if (event->type() == QEvent::Resize) wrapToolTip(*static_cast<QLabel*>(watched));
        return false;
    }
    if (event->type() != QEvent::Wheel) return QProxyStyle::eventFilter(watched, event);

    const auto* spinBox = qobject_cast<QAbstractSpinBox*>(watched);
    if (spinBox && spinBox->hasFocus()) return false;
    event->ignore();  // Propagate the event to the parent.
    return true;
}

void FlatStyle::drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                              const QWidget* widget) const {
    switch (element) {
        case PE_PanelButtonCommand:
            return paintButton(*painter, *option);
        case PE_PanelButtonTool:
            return paintToolButton(*painter, *option);
        case PE_FrameFocusRect:
            return;  // Skip the focus rectangle, because an accent-colored border indicates focus.
        case PE_FrameLineEdit:
            return paintRoundedBox(*painter, option->rect, Qt::transparent, borderColor(*option));
        case PE_PanelMenu:
            // The jagged corners of the mask (SH_Menu_Mask) extend slightly beyond the rounded outline, so fill them
            // with the outline color.
            painter->fillRect(option->rect, option->palette.color(QPalette::Dark));
            return paintRoundedBox(*painter, option->rect, option->palette.color(QPalette::Base),
                                   option->palette.color(QPalette::Dark));
        case PE_FrameMenu:
        case PE_FrameTabWidget:
            return;
        case PE_PanelTipLabel:
            return paintRoundedBox(*painter, option->rect, option->palette.color(QPalette::ToolTipBase),
                                   option->palette.color(QPalette::Dark));
        case PE_FrameTabBarBase:
            return paintBottomLine(*painter, *option);
        case PE_Frame:
            painter->save();
            painter->setPen(option->palette.color(QPalette::Mid));
            painter->setBrush(Qt::NoBrush);
            painter->drawRect(option->rect.adjusted(0, 0, -1, -1));
            return painter->restore();
        default:
            QProxyStyle::drawPrimitive(element, option, painter, widget);
    }

    const bool radio = element == PE_IndicatorRadioButton;
    if (radio || element == PE_IndicatorCheckBox || element == PE_IndicatorItemViewItemCheck)
        outlineBox(*painter, *option, radio);
}

void FlatStyle::drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                            const QWidget* widget) const {
    switch (element) {
        case CE_TabBarTabShape:
            return paintTab(*painter, *option);
        case CE_MenuEmptyArea:
            return;  // PE_PanelMenu has already painted the empty area of the menu.
        case CE_MenuItem:
            if (const auto* item = qstyleoption_cast<const QStyleOptionMenuItem*>(option)) {
                QStyleOptionMenuItem shown = *item;
                shown.palette.setColor(QPalette::Highlight, item->palette.color(QPalette::Midlight));
                shown.palette.setColor(QPalette::HighlightedText, item->palette.color(QPalette::Text));
                return QProxyStyle::drawControl(element, &shown, painter, widget);
            }
            break;
        case CE_PushButtonLabel:
            if (const auto* button = qstyleoption_cast<const QStyleOptionButton*>(option);
                button && !button->features.testFlag(QStyleOptionButton::HasMenu))
                return paintButtonLabel(*painter, *button, *this);
            break;
        case CE_ItemViewItem:
            if (widget && widget->property(RuledProperty).toBool()) paintBottomLine(*painter, *option);
            if (const auto* item = qstyleoption_cast<const QStyleOptionViewItem*>(option);
                item && item->rect.height() < 2 * item->fontMetrics.height()) {
                QStyleOptionViewItem shown = *item;
                shown.text = elideInColumn(
                    item->text, *item, item->font,
                    subElementRect(SE_ItemViewItemText, item, widget).width() - 2 * CellInset - 1, item->textElideMode);
                return QProxyStyle::drawControl(element, &shown, painter, widget);
            }
            break;
        case CE_HeaderLabel:
            if (const auto* header = qstyleoption_cast<const QStyleOptionHeader*>(option)) {
                QStyleOptionHeader label = *header;
                label.palette.setBrush(QPalette::ButtonText, label.palette.placeholderText());
                label.rect.adjust(CellInset - BuiltInInset, 0, BuiltInInset - CellInset, 0);
                return QProxyStyle::drawControl(element, &label, painter, widget);
            }
            break;
        case CE_HeaderSection:
        case CE_HeaderEmptyArea:
            painter->fillRect(option->rect, option->palette.color(QPalette::Base));
            if (element == CE_HeaderEmptyArea && !(option->state & State_Horizontal)) return;
            return paintBottomLine(*painter, *option);
        case CE_Splitter: {
            const bool vertical = option->state & State_Horizontal;
            const QPoint middle = option->rect.center();
            const QRect line = vertical ? QRect(middle.x(), option->rect.top(), 1, option->rect.height())
                                        : QRect(option->rect.left(), middle.y(), option->rect.width(), 1);
            return painter->fillRect(line, option->palette.color(QPalette::Mid));
        }
        default:
            break;
    }
    QProxyStyle::drawControl(element, option, painter, widget);
}

void FlatStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex* option, QPainter* painter,
                                   const QWidget* widget) const {
    if (const auto* box = qstyleoption_cast<const QStyleOptionComboBox*>(option); box && control == CC_ComboBox)
        return paintComboBox(*painter, *box, subControlRect(CC_ComboBox, box, SC_ComboBoxArrow, widget));
    if (const auto* box = qstyleoption_cast<const QStyleOptionSpinBox*>(option); box && control == CC_SpinBox)
        return paintSpinBox(*painter, *box, subControlRect(CC_SpinBox, box, SC_SpinBoxUp, widget),
                            subControlRect(CC_SpinBox, box, SC_SpinBoxDown, widget));
    if (const auto* bar = qstyleoption_cast<const QStyleOptionSlider*>(option); bar && control == CC_ScrollBar)
        return paintScrollBar(*painter, *bar);

    if (const auto* tool = qstyleoption_cast<const QStyleOptionToolButton*>(option);
        tool && control == CC_ToolButton && opensMenu(*tool)) {
        paintToolButton(*painter, *tool);
        QStyleOptionToolButton label = *tool;
        label.features = QStyleOptionToolButton::None;
        if (hasArrow(*tool)) {
            label.rect.setRight(label.rect.right() - scaled(ArrowSize));
            paintDropDownArrow(*painter, *tool);
        }
        return QProxyStyle::drawControl(CE_ToolButtonLabel, &label, painter, widget);
    }

    // Qt paints the background of a frameless button only on hover, so paint it for focus here.
    if (control == CC_ToolButton && (option->state & State_AutoRaise) && (option->state & State_HasFocus))
        paintToolButton(*painter, *option);
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

QRect FlatStyle::subControlRect(ComplexControl control, const QStyleOptionComplex* option, SubControl part,
                                const QWidget* widget) const {
    if (const auto* bar = qstyleoption_cast<const QStyleOptionSlider*>(option); bar && control == CC_ScrollBar)
        return scrollBarPart(*bar, part);
    const QRect out = QProxyStyle::subControlRect(control, option, part, widget);

    // Check the control type too, because different control types reuse the same SubControl values.
    const bool isText = (control == CC_ComboBox && part == SC_ComboBoxEditField) ||
                        (control == CC_SpinBox && part == SC_SpinBoxEditField);
    if (isText) return out.adjusted(option->rect.left() + FieldInset - BuiltInInset + 1 - out.left(), 0, 0, 0);
    return out;
}

QRect FlatStyle::subElementRect(SubElement element, const QStyleOption* option, const QWidget* widget) const {
    const QRect out = QProxyStyle::subElementRect(element, option, widget);
    const auto* field = qstyleoption_cast<const QStyleOptionFrame*>(option);
    if (element != SE_LineEditContents || !field || field->lineWidth <= 0) return out;
    const int inset = FieldInset - BuiltInInset + 1;
    return {option->rect.left() + inset, out.top(), option->rect.width() - 2 * inset, out.height()};
}

QSize FlatStyle::sizeFromContents(ContentsType type, const QStyleOption* option, const QSize& size,
                                  const QWidget* widget) const {
    QSize out = QProxyStyle::sizeFromContents(type, option, size, widget);

    // The line edit inside a spin box or combo box is frameless and gets its height from the parent.
    const auto* line = qstyleoption_cast<const QStyleOptionFrame*>(option);
    const bool isInner = type == CT_LineEdit && line && line->lineWidth == 0;
    const bool isField = !isInner && (type == CT_ComboBox || type == CT_LineEdit || type == CT_SpinBox);
    if (isField) out.rwidth() += 2 * (FieldInset - BuiltInInset);
    if (type == CT_PushButton || isField) out.setHeight(std::max(out.height(), scaled(ControlHeight)));
    if (type == CT_ItemViewItem) out.rheight() += ItemRowPadding;
    if (type == CT_HeaderSection) out.rwidth() += 2 * (CellInset - BuiltInInset);

    if (const auto* tool = qstyleoption_cast<const QStyleOptionToolButton*>(option); tool && type == CT_ToolButton) {
        if (hasArrow(*tool)) out.rwidth() += scaled(ArrowSize) + 4;
        if (!(tool->state & State_AutoRaise)) out.setHeight(std::max(out.height(), scaled(ControlHeight)));
    }

    if (const auto* button = qstyleoption_cast<const QStyleOptionButton*>(option); button && type == CT_PushButton)
        out.setWidth(std::max(out.width(), size.width() + scaled(20) + (button->icon.isNull() ? 0 : LabelGap / 2)));

    if (type == CT_MenuItem) {
        const auto* item = qstyleoption_cast<const QStyleOptionMenuItem*>(option);
        if (!item || item->menuItemType != QStyleOptionMenuItem::Separator) out.rheight() += scaled(6);
        // Add the width of an ampersand. For a Chinese-style mnemonic such as "(&S)", Qt counts the ampersand when
        // eliding the text but omits it from the size hint.
        if (item) out.rwidth() += item->fontMetrics.horizontalAdvance(u'&');
        out.setWidth(std::min(out.width(), scaled(MaxMenuItemWidth)));
    }

    if (type == CT_ComboBox) out.setWidth(std::min(out.width(), scaled(MaxComboBoxWidth)));
    return out;
}

int FlatStyle::styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                         QStyleHintReturn* data) const {
    if (hint == SH_DialogButtonBox_ButtonsHaveIcons || hint == SH_EtchDisabledText) return 0;
    if (hint == SH_Menu_Mask || hint == SH_ToolTip_Mask) {
        auto* mask = qstyleoption_cast<QStyleHintReturnMask*>(data);
        if (mask && option) mask->region = roundedRegion(option->rect);
        return 1;
    }
    return QProxyStyle::styleHint(hint, option, widget, data);
}

/// Returns no icon for question dialogs, and the warning icon for other message boxes.
QIcon FlatStyle::standardIcon(StandardPixmap icon, const QStyleOption* option, const QWidget* widget) const {
    switch (icon) {
        case SP_MessageBoxQuestion:
        case SP_MessageBoxInformation:
            return {};
        case SP_MessageBoxWarning:
        case SP_MessageBoxCritical:
            return lineIcon(Icon::Warning);
        default:
            return QProxyStyle::standardIcon(icon, option, widget);
    }
}

int FlatStyle::pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const {
    switch (metric) {
        case PM_ScrollBarExtent:
            return 10;
        case PM_ToolTipLabelFrameWidth:
            return 6;
        case PM_FocusFrameHMargin:
            if (qobject_cast<const QAbstractItemView*>(widget)) return CellInset - 1;  // Qt adds one pixel
            return QProxyStyle::pixelMetric(metric, option, widget);
        case PM_MenuHMargin:
        case PM_MenuVMargin:
            return MenuInset;
        default:
            return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

}  // namespace qs::ui

#include "moc_flat_style.cpp"
