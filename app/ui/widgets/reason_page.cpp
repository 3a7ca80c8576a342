#include "app/ui/widgets/reason_page.h"

#include <QVBoxLayout>

#include "app/ui/style/type.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/page_button.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::app {

namespace {

constexpr int TextWidth = 560;

}  // namespace

QWidget* makeReasonPage(const Reason& reason, const std::function<void()>& begin) {
    auto* page = new QWidget;
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);
    auto* title = new Label(reason.title, page);
    title->setFont(typeFont(Type::Heading, true));
    auto* why = new WrappedLabel(page);
    why->setFont(typeFont(Type::Sentence));
    why->setFixedWidth(scaled(TextWidth));
    why->setWrappedText(reason.why);
    auto* another = new PageButton(reason.offer, page);
    another->setObjectName(reason.buttonName);
    another->setPrimary(true);
    QObject::connect(another, &QAbstractButton::clicked, page, begin);
    auto* column = new QVBoxLayout(page);
    column->setSpacing(scaled(16));
    column->addStretch(1);
    for (QWidget* each : {static_cast<QWidget*>(title), static_cast<QWidget*>(why), static_cast<QWidget*>(another)})
        column->addWidget(each, 0, Qt::AlignHCenter);
    column->addStretch(2);
    page->setFocusProxy(another);
    return page;
}

}  // namespace qs::app
