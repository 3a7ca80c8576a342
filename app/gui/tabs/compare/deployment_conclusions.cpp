#include "app/gui/tabs/compare/deployment_conclusions.h"

#include "app/common/strings/plain_text.h"
#include "app/common/strings/translation.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"
#include "engine/simulation/compare/deployment_text.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

DeploymentConclusions::DeploymentConclusions(QWidget* parent)
    : QWidget(parent),
      m_headline(ui::withFont(ui::named(ui::wrappingLabel(this), u"deploymentsHeadline"_s), ui::FontSize::Caption,
                              QFont::Bold)),
      m_details(
          ui::withFont(ui::named(ui::muted(ui::wrappingLabel(this)), u"deploymentsDetails"_s), ui::FontSize::Body)) {
    ui::vbox(this, ui::NoMargins, {m_headline, m_details})->setSpacing(2);
}

void DeploymentConclusions::showResults(std::span<const compare::DeploymentResult> results) {
    QStringList sentences;
    for (const Text& sentence : compare::conclusions(results))
        sentences << translated(sentence);

    m_headline->setText(joinSentences(sentences.first(std::ssize(results))));
    m_details->setText(joinSentences(sentences.mid(std::ssize(results))));
}

void DeploymentConclusions::showStatus(const QString& text) {
    m_headline->setText(text);
    m_details->clear();
}

}  // namespace qs::tabs
