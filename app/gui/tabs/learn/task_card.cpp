#include "app/gui/tabs/learn/task_card.h"

#include <QPainter>

#include "app/gui/ui/style/flat_style.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::tabs {

namespace {

constexpr int CheckBoxSide = 22;
constexpr int BoxMargin = 12;
constexpr int CheckBoxGap = 14;

}  // namespace

TaskCard::TaskCard(QWidget* parent)
    : QWidget(parent), m_title(new ui::WrappedLabel(this)), m_note(ui::muted(new ui::WrappedLabel(this))) {
    m_title->setObjectName(QStringLiteral("taskTitle"));
    m_note->setObjectName(QStringLiteral("taskStatus"));
    m_title->setFont(ui::boldFont(ui::FontSize::Body));
    m_note->setFont(ui::uiFont(ui::FontSize::Table));
    auto* column = ui::vbox(this,
                            {ui::scaled(BoxMargin + CheckBoxSide + CheckBoxGap), ui::scaled(BoxMargin),
                             ui::scaled(BoxMargin), ui::scaled(BoxMargin)},
                            {m_title, m_note});
    column->setSpacing(2);
}

void TaskCard::setTask(const QString& title, const QString& status, bool isDone) {
    m_title->setWrappedText(title);
    m_note->setWrappedText(status);
    m_done = isDone;
    update();
}

void TaskCard::paintEvent(QPaintEvent*) {
    QPainter p(this);
    const Theme theme = ui::themeOf(palette());
    ui::paintRoundedBox(p, rect(), theme.surface, m_done ? theme.statusOk : theme.border);

    const QRect box(ui::scaled(BoxMargin), ui::scaled(BoxMargin), ui::scaled(CheckBoxSide), ui::scaled(CheckBoxSide));
    ui::paintRoundedBox(p, box, m_done ? theme.statusOk : theme.surface, m_done ? theme.statusOk : theme.accent, 2);
    if (m_done) ui::paintIcon(p, ui::Icon::Checkmark, box.adjusted(3, 3, -3, -3), theme.surface);
}

}  // namespace qs::tabs

#include "moc_task_card.cpp"
