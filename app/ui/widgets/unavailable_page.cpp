#include "app/ui/widgets/unavailable_page.h"

#include <QVBoxLayout>

#include "app/ui/style/fonts.h"
#include "app/ui/widgets/label.h"
#include "app/ui/widgets/page_button.h"
#include "app/ui/widgets/wrapped_label.h"

namespace qs::app {

namespace {

constexpr int TextWidth = 560;

}  // namespace

QWidget* makeUnavailablePage(const UnavailablePageContent& reason, const std::function<void()>& startEnsemble) {
    auto* page = new QWidget;
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);
    auto* title = new Label(reason.title, page);
    title->setFont(uiFont(FontSize::Heading, true));
    auto* explanation = new WrappedLabel(page);
    explanation->setFont(uiFont(FontSize::Caption));
    explanation->setFixedWidth(scaled(TextWidth));
    explanation->setWrappedText(reason.explanation);
    auto* another = new PageButton(reason.buttonText, page);
    another->setObjectName(reason.buttonObjectName);
    another->setPrimary(true);
    QObject::connect(another, &QAbstractButton::clicked, page, startEnsemble);
    auto* column = new QVBoxLayout(page);
    column->setSpacing(scaled(16));
    column->addStretch(1);
    for (QWidget* each :
         {static_cast<QWidget*>(title), static_cast<QWidget*>(explanation), static_cast<QWidget*>(another)})
        column->addWidget(each, 0, Qt::AlignHCenter);
    column->addStretch(2);
    page->setFocusProxy(another);
    return page;
}

}  // namespace qs::app
