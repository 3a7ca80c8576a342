#include "app/gui/ui/widgets/unavailable_page.h"

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "app/gui/ui/widgets/label.h"
#include "app/gui/ui/widgets/page_button.h"
#include "app/gui/ui/widgets/wrapped_label.h"

namespace qs::ui {

namespace {

constexpr int TextWidth = 560;

}  // namespace

QWidget* makeUnavailablePage(const UnavailablePageContent& content, const std::function<void()>& startEnsemble) {
    auto* page = new QWidget;
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);

    auto* title = new Label(content.title, page);
    title->setFont(boldFont(FontSize::Heading));

    auto* explanation = new WrappedLabel(page);
    explanation->setFont(uiFont(FontSize::Caption));
    explanation->setAlignment(Qt::AlignHCenter);
    explanation->setFixedWidth(scaled(TextWidth));
    explanation->setWrappedText(content.explanation);

    auto* button = named(new PageButton(content.buttonText, page), content.buttonObjectName);
    button->setPrimary(true);
    QObject::connect(button, &QAbstractButton::clicked, page, startEnsemble);

    constexpr Qt::Alignment Centered = Qt::AlignHCenter;
    vbox(page, {Stretch{1}, {title, 0, Centered}, {explanation, 0, Centered}, {button, 0, Centered}, Stretch{2}})
        ->setSpacing(scaled(16));
    page->setFocusProxy(button);
    return page;
}

}  // namespace qs::ui
