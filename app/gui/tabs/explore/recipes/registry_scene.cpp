// The scene for service discovery. A frame shows the registered instances. The consumers appear below it, each with its
// cached view of the registry.
#include <QCoreApplication>
#include <algorithm>

#include "app/common/strings/formatting.h"
#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/explore/recipes/framed_scene_builder.h"

namespace qs::tabs {

namespace {

struct RegistryScene {
    Q_DECLARE_TR_FUNCTIONS(RegistryScene)
};

QString cachedViewText(const model::RegistryConsumer& consumer) {
    if (consumer.isUncertain) return RegistryScene::tr("Was notified of a change. Its later reads were not recorded.");
    if (!consumer.staleInstances.isEmpty())
        return RegistryScene::tr("Still sees %1 as up.").arg(percentDecoded(consumer.staleInstances.join(u", ")));
    if (!consumer.missingInstances.isEmpty())
        return RegistryScene::tr("Has not discovered %1 yet.")
            .arg(percentDecoded(consumer.missingInstances.join(u", ")));
    return RegistryScene::tr("Up to date with %n instance(s).", nullptr,
                             static_cast<int>(consumer.cachedInstanceCount));
}

RecipeCard cardOf(const model::RegisteredService& service, const QRectF& box) {
    using enum trace::ClientProcessState;
    RecipeCard out;
    out.box = box;
    out.title = percentDecoded(service.name);
    out.setSessionState(service.lifetime, service.timeoutMs);
    out.style = out.isExpiring ? RecipeCard::Style::Stale : RecipeCard::Style::Good;

    if (service.processState == Dead) {
        out.stateText = RegistryScene::tr("crashed, registered");
    } else if (service.processState == Frozen) {
        out.stateText = RegistryScene::tr("frozen, registered");
    } else if (out.isExpiring) {
        out.stateText = RegistryScene::tr("no heartbeat, registered");
    } else {
        out.stateText = RegistryScene::tr("registered");
    }

    if (out.isExpiring) out.badge = durationText(service.timeSinceHeartbeat, SmallestUnit::Second);

    constexpr qsizetype MaxToolTipName = 200;
    out.toolTip = abbreviated(out.title, MaxToolTipName) + u'\n' +
                  RegistryScene::tr("session %1, timeout %2")
                      .arg(toQString(service.session), durationText(VirtualTime::ofMs(service.timeoutMs)));
    return out;
}

RecipeCard cardOf(const model::RegistryConsumer& consumer, const QRectF& box) {
    const bool isUpToDate = consumer.staleInstances.isEmpty() && consumer.missingInstances.isEmpty();
    RecipeCard out;
    out.style = isUpToDate || consumer.isUncertain ? RecipeCard::Style::Waiting : RecipeCard::Style::Error;
    out.box = box;
    out.isTextOnly = true;
    out.title = consumer.clientLabel;
    out.badge = consumer.isFrozen ? RegistryScene::tr("frozen", "a client") : RegistryScene::tr("consumer", "a client");
    out.stateText = cachedViewText(consumer);
    return out;
}

}  // namespace

RecipeScene registrySceneOf(const model::RegistryState& registry, QSizeF size, qreal scale) {
    const std::vector<model::RegisteredService>& services = registry.services;
    const std::vector<model::RegistryConsumer>& consumers = registry.consumers;
    if (services.empty() && consumers.empty())
        return FramedSceneBuilder::placeholderScene(
            registry.path,
            RegistryScene::tr("No registry has been detected. If your program uses one, enter its path above."));

    FramedSceneBuilder out(registry.path,
                           RegistryScene::tr("each instance is an ephemeral znode, registered until its session ends"),
                           size, scale);

    const QString title = services.empty() ? RegistryScene::tr("No registered instances")
                                           : RegistryScene::tr("Registered instances: %1").arg(services.size());
    const auto boxes =
        out.addFrame(title, {{200, 136}, {184, 104}}, services.size(), FramedSceneBuilder::CardFillMode::FirstInRow);
    for (std::size_t i = 0; i < boxes.size(); ++i)
        out.addCard(cardOf(services[i], boxes[i]));

    const auto clients = out.layoutClients({{300, 104}, {284, 88}}, consumers.size());
    for (std::size_t i = 0; i < clients.size(); ++i) {
        out.addCard(cardOf(consumers[i], clients[i]));
        out.addWatchArrow(clients[i], {clients[i].center().x(), out.frameBottom()}, RegistryScene::tr("watches"));
    }
    return out.scene();
}

}  // namespace qs::tabs
