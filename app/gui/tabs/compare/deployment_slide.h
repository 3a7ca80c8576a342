// Exports a comparison of deployments as one slide, with the sites, the table, the chart and the conclusions.
#pragma once

#include <span>

#include "app/gui/views/export/exporters.h"
#include "engine/simulation/compare/outage.h"

namespace qs::tabs {

/// Returns the bytes of the file. Requires: the results are complete, and `format` is one of views::PictureFormats.
QByteArray deploymentSlide(std::span<const compare::DeploymentResult> results, views::ExportFormat format);

/// Parses and measures the deployments, and writes their slide in the format that the file's extension names.
/// Returns whether an invariant was violated.
Result<bool> measureAndWriteSlide(const std::vector<std::string>& deployments, const QString& file);

}  // namespace qs::tabs
