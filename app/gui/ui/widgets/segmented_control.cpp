#include "app/gui/ui/widgets/segmented_control.h"

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

namespace {

void joinSegments(const QButtonGroup& segments, int last) {
    for (int i = 0; i <= last; ++i) {
        const Qt::Edges joined = Qt::Edges().setFlag(Qt::LeftEdge, i > 0).setFlag(Qt::RightEdge, i < last);
        segments.button(i)->setProperty(JoinedEdgesProperty, QVariant::fromValue(joined));
    }
}

}  // namespace

SegmentedControl::SegmentedControl(QWidget* parent) : QWidget(parent) {
    hbox(this, NoMargins, {})->setSpacing(0);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(&m_group, &QButtonGroup::idClicked, this, &SegmentedControl::activated);
}

QPushButton* SegmentedControl::addSegment(const QString& name, const QString& text, const QString& toolTip) {
    const int last = layout()->count();
    auto* button = named(new QPushButton(text), name);

    button->setToolTip(toolTip);
    button->setFocusPolicy(Qt::TabFocus);
    button->setAutoDefault(false);
    button->setCheckable(true);
    button->setChecked(last == 0);

    m_group.addButton(button, last);
    layout()->addWidget(button);
    joinSegments(m_group, last);
    return button;
}

void SegmentedControl::setLastVisible(bool isVisible) {
    const int last = layout()->count() - 1;
    m_group.button(last)->setVisible(isVisible);
    joinSegments(m_group, isVisible ? last : last - 1);
    update();
}

}  // namespace qs::ui

#include "moc_segmented_control.cpp"
