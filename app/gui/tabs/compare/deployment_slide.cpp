#include "app/gui/tabs/compare/deployment_slide.h"

#include <algorithm>

#include "app/common/save_file.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/compare/deployment_conclusions.h"
#include "app/gui/tabs/compare/deployment_editor.h"
#include "app/gui/tabs/compare/deployment_edits.h"
#include "app/gui/tabs/compare/outage_table.h"
#include "app/gui/tabs/compare/site_latency_chart.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

namespace {

class DeploymentSlide : public QWidget {
    Q_DECLARE_TR_FUNCTIONS(DeploymentSlide)
public:
    /// `results` must outlive the slide.
    explicit DeploymentSlide(std::span<const compare::DeploymentResult> results) {
        setWindowTitle(tr("Data centers"));
        ui::onSurface(this);
        setFixedSize(views::SideBySideSlideSize * ui::fontScale());

        auto* maps = new QHBoxLayout;
        maps->setSpacing(ui::scaled(40));
        for (std::size_t i = 0; i < results.size(); ++i) {
            const compare::Deployment& deployment = results[i].deployment;
            auto* map = new views::SiteMap;
            map->setPlacement(placementOf(deployment));
            const QString letter = toQString(compare::deploymentLetter(i));
            maps->addLayout(titled(tr("%1: %2").arg(letter, deploymentProtocolName(deployment)), map), 1);
        }

        using compare::SiteService;
        auto* table = new OutageTable;
        table->showResults(results, {&SiteService::writeLatency, &SiteService::readLatency});
        auto* chart = new SiteLatencyChart;
        chart->showResults(results, &SiteService::writeLatency);
        QHBoxLayout* measurements =
            ui::hbox({{titled(tr("Who can still write and read?"), table), 8},
                      {titled(SiteLatencyChart::titleOf(&SiteService::writeLatency), chart), 3}});
        measurements->setSpacing(ui::scaled(16));

        auto* conclusions = new DeploymentConclusions;
        conclusions->showResults(results);
        ui::vbox(this, QMargins(20, 16, 20, 20) * ui::fontScale(), {{maps, 2}, {measurements, 3}, conclusions})
            ->setSpacing(ui::scaled(16));
    }

private:
    static QLayout* titled(const QString& title, QWidget* content) {
        auto* label = new ui::Label(title);
        label->setFont(ui::boldFont(ui::FontSize::Button));
        QVBoxLayout* out = ui::vbox(nullptr, {label, {content, 1}});
        out->setSpacing(ui::scaled(6));
        return out;
    }
};

}  // namespace

QByteArray deploymentSlide(std::span<const compare::DeploymentResult> results, views::ExportFormat format) {
    DeploymentSlide slide(results);
    return views::exportPicture(slide, format);
}

Result<bool> measureAndWriteSlide(const std::vector<std::string>& deployments, const QString& file) {
    const std::optional<views::ExportFormat> format = views::exportFormatOf(file);
    const bool isPicture = format && std::ranges::contains(views::PictureFormats, *format);
    if (!isPicture) return Error{file.toStdString(), "the name of a slide must end in .png, .svg or .pdf"};

    const auto parsed = compare::parseDeployments(deployments);
    QS_TRY(parsed);

    std::vector<compare::DeploymentResult> results;
    for (const compare::Deployment& deployment : *parsed)
        results.push_back(compare::measure(deployment));
    QS_TRY(saveFile(file, deploymentSlide(results, *format)));
    return std::ranges::any_of(results, &compare::DeploymentResult::hasViolation);
}

}  // namespace qs::tabs
