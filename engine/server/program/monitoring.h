// The content of the admin server and of the Prometheus endpoint.
// Source: ZooKeeper 3.8.0 server.admin.Commands and PrometheusMetricsProvider. Only read-only commands exist, and they
// omit the fields that have no counterpart here. A summary has a count and a sum, but no quantiles.
#pragma once

#include "engine/server/program/http_server.h"
#include "engine/server/replica/process_environment.h"
#include "engine/server/replica/step_context.h"

namespace qs::server {

struct MonitoredServer {
    const replica::StepContext& replica;
    const replica::ProcessEnvironment& environment;
    const config::ServerList& members;  ///< empty for a standalone server
    NodeId leader;
    /// Returns true if the requester may see znode paths regardless of ACLs.
    std::function<bool()> mayListPaths;
};

/// Responds to /commands, which lists the commands, and to /commands/NAME.
std::optional<HttpResponse> adminResponse(std::string_view path, const MonitoredServer& server);
/// Responds to /metrics.
std::optional<HttpResponse> metricsResponse(std::string_view path, const MonitoredServer& server);

}  // namespace qs::server
