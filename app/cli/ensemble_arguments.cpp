#include "app/cli/ensemble_arguments.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/common/net/port_block.h"
#include "app/common/strings/to_qstring.h"
#include "engine/server/control/apache_installation.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* EnsembleGroup = "Ensemble";

OptionValue protocolWith(bool ProtocolTraits::*capability, Protocol& out) {
    const QStringList names = toStringList(protocolsWith(capability));

    const auto store = [&out, names](const QString& text) {
        out = parseProtocol(text.toStdString()).value_or(DefaultProtocol);
        return names.contains(text);
    };
    return storedBy(store, names.join(u" or "_s));
}

}  // namespace

void addEnsembleOptions(Command command, EnsembleArguments& out, EnsembleKinds kinds) {
    const bool includesSimulator = kinds == EnsembleKinds::IncludingSimulator;
    const auto add = groupAdder(command, EnsembleGroup);
    add("--servers", "N", "Number of replicas that vote, 1 to 9 (default: 3)",
        integer(out.voterCount, simulator::bounds::VoterCountRange));
    add("--observers", "K", "Number of observers, 0 to 9 (default: 0)",
        integer(out.observerCount, simulator::bounds::ObserverCountRange));

    const auto capability = includesSimulator ? &ProtocolTraits::hasZnodes : &ProtocolTraits::hasLeader;
    std::string protocolHelp = protocolKeywords(capability) + " (default: zab)";
    if (includesSimulator) protocolHelp += "; eventual is an AP store, in the simulator only";
    add("--protocol", "PROTOCOL", protocolHelp.c_str(), protocolWith(capability, out.protocol));

    add("--port", "P",
        "Client port of server 1; the others use consecutive ports (default: 2181, or any free ports for run). The "
        "servers of a named cluster talk to each other on free ports from about P+100",
        integer(out.clientPort, simulator::Bounds<quint16>{1, MaxPort}));
    addListenOption(command, out.listenAddress);
    if (!includesSimulator) return;

    const auto speed = [&out](const QString& text) {
        out.speed = text.toDouble();
        return *out.speed >= 0.001 && *out.speed <= 1000;
    };
    add("--seed", "N", "Random seed for the simulator (default: 1)",
        integer(out.seed, simulator::Bounds<quint64>{0, std::numeric_limits<quint64>::max()}));
    add("--speed", "X", "Virtual seconds per real second (default: 1, or automatic in the window)",
        storedBy(speed, u"a number from 0.001 to 1000"_s));
}

void addListenOption(Command command, QHostAddress& address) {
    const auto store = [&address](const QString& text) {
        return address.setAddress(text) && address.protocol() == QAbstractSocket::IPv4Protocol;
    };
    command
        .addOption("--listen", "ADDRESS",
                   "Listen address for clients, or 0.0.0.0 for all interfaces (default: 127.0.0.1).\n"
                   "A non-loopback address gives other computers unauthenticated access",
                   storedBy(store, u"an IPv4 address such as 192.168.1.7 or 0.0.0.0"_s))
        .group(EnsembleGroup);
}

void addServerOptions(Command command, QString& apacheHome, QStringList& settings) {
    const auto home = [&apacheHome](const QString& text) {
        apacheHome = text.isEmpty() ? toQString(control::defaultApacheHome()) : text;
        return true;
    };
    command
        .addOption("--apache", "[HOME]",
                   "Run Apache ZooKeeper from the directory HOME (default: $ZOOKEEPER_HOME, or Debian's package)",
                   storedBy(home))
        .valueOptional()
        .group(EnsembleGroup);
    command
        .addOption("--set", "KEY=VALUE",
                   "Add a setting to each server's zoo.cfg, or with - those on standard input; may be repeated",
                   appendedTo(settings))
        .repeatable()
        .group(EnsembleGroup);
}

void addServerOptions(Command command, EnsembleArguments& out) {
    addServerOptions(command, out.apacheHome, out.settings);
    command
        .addFlag("--production-times", "Use production timeouts: ticks of 2 s, and sessions of 4 to 40 s",
                 out.usesProductionTimeouts)
        .group(EnsembleGroup);
}

void checkEnsembleOptions(Command command, const EnsembleArguments& options) {
    const ProtocolTraits& traits = traitsOf(options.protocol);
    if (!traits.hasLeader) {
        forbid(command, {"--observers"}, u"--protocol %1, which has no observers"_s.arg(toQString(options.protocol)));
    }
    if (isGiven(command, "--apache")) requireThat(traits.hasZooKeeperFormats, u"--apache requires --protocol zab"_s);
    checkListenAddress(command, options.listenAddress);

    const int port = options.clientPort.value_or(1);
    const int nodes = options.voterCount + options.observerCount;
    requireThat(port + nodes - 1 <= MaxPort,
                u"--port %1 is too high for %2 servers; the highest port is 65535"_s.arg(port).arg(nodes));
}

void checkListenAddress(Command command, const QHostAddress& address) {
    requireThat(!isGiven(command, "--apache") || address == QHostAddress::LocalHost,
                u"--listen cannot be used with --apache, whose proxies accept only local connections"_s);
}

QString scenarioDefinesEnsemble() {
    return u"a scenario; use its first line instead, such as \"ensemble zab replicas=5\""_s;
}

cluster::ClusterPlan clusterPlanOf(const EnsembleArguments& options) {
    const QStringList timeouts = options.usesProductionTimeouts ? cluster::productionTimeouts() : QStringList();
    return {.voters = options.voterCount,
            .observers = options.observerCount,
            .protocol = options.protocol,
            .clientPort = options.clientPort.value_or(0),
            .listenAddress = options.listenAddress,
            .settings = timeouts + options.settings,
            .apacheHome = options.apacheHome};
}

backend::SimulatorBackendOptions simulatorOptionsOf(const EnsembleArguments& options, quint16 defaultPort) {
    backend::SimulatorBackendOptions out;
    out.config.protocol = options.protocol;
    out.config.voterCount = options.voterCount;
    out.config.observerCount = options.observerCount;
    out.config.seed = options.seed;
    out.clientPort = options.clientPort.value_or(defaultPort);
    out.listenAddress = options.listenAddress.toString();
    out.speed = SpeedSettings{.pace = Pace::Fixed, .factor = options.speed.value_or(1.0)};
    return out;
}

}  // namespace qs::cli
