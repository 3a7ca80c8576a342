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

QWidget* makeUnavailablePage(const UnavailablePageContent& reason, const std::function<void()>& startEnsemble) {
    auto* page = new QWidget;
    page->setBackgroundRole(QPalette::Base);
    page->setAutoFillBackground(true);

    auto* title = new Label(reason.title, page);
    title->setFont(uiFont(FontSize::Heading, true));

    auto* explanation = new WrappedLabel(page);
    explanation->setFont(uiFont(FontSize::Caption));
    explanation->setAlignment(Qt::AlignHCenter);
    explanation->setFixedWidth(scaled(TextWidth));
    explanation->setWrappedText(reason.explanation);

    auto* another = named(new PageButton(reason.buttonText, page), reason.buttonObjectName);
    another->setPrimary(true);
    QObject::connect(another, &QAbstractButton::clicked, page, startEnsemble);

    constexpr Qt::Alignment Centered = Qt::AlignHCenter;
    vbox(page, {Spacer{1}, {title, 0, Centered}, {explanation, 0, Centered}, {another, 0, Centered}, Spacer{2}})
        ->setSpacing(scaled(16));
    page->setFocusProxy(another);
    return page;
}

}  // namespace qs::ui
