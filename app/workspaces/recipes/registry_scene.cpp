// The picture of a service registry: the services that are listed in a frame, and below it the consumers with what each
// of them takes for true.
#include <QCoreApplication>
#include <algorithm>

#include "app/model/store/znode_text.h"
#include "app/workspaces/recipes/framed_scene.h"

namespace qs::app {

namespace {

struct RegistryScene {
    Q_DECLARE_TR_FUNCTIONS(RegistryScene)
};

QString beliefOf(const RegistryConsumer& consumer) {
    if (!consumer.gone.isEmpty()) return RegistryScene::tr("Still sees %1 as up.").arg(consumer.gone.join(u", "));
    if (!consumer.missed.isEmpty())
        return RegistryScene::tr("Has not discovered %1 yet.").arg(consumer.missed.join(u", "));
    return RegistryScene::tr("Up to date with %n instance(s).", nullptr, static_cast<int>(consumer.known));
}

RecipeCard cardOf(const ListedService& service, const QRectF& box) {
    using enum trace::ClientProcessState;
    RecipeCard out;
    out.box = box;
    out.who = service.name;
    out.showLife(service.life, service.timeoutMs);
    out.look = out.runsOut ? RecipeCard::Look::Late : RecipeCard::Look::Good;
    const QString silent =
        RegistryScene::tr("%1 s", "time since the instance's last heartbeat").arg(service.silentFor.ms() / 1000);
    out.state = service.state == Dead     ? RegistryScene::tr("crashed, registered")
                : service.state == Frozen ? RegistryScene::tr("frozen, registered")
                : out.runsOut             ? RegistryScene::tr("no heartbeat, registered")
                                          : RegistryScene::tr("registered");
    if (out.runsOut) out.badge = silent;
    const qreal timeout = std::max(1, service.timeoutMs);
    out.tip =
        RegistryScene::tr("session %1, timeout %2 s").arg(toText(service.session), QString::number(timeout / 1000));
    return out;
}

RecipeCard cardOf(const RegistryConsumer& consumer, const QRectF& box) {
    const bool isRight = consumer.gone.isEmpty() && consumer.missed.isEmpty();
    RecipeCard out;
    out.look = isRight ? RecipeCard::Look::Waiting : RecipeCard::Look::Bad;
    out.box = box;
    out.isText = true;
    out.who = consumer.who;
    out.badge = consumer.isFrozen ? RegistryScene::tr("frozen", "a client") : RegistryScene::tr("consumer", "a client");
    out.state = beliefOf(consumer);
    return out;
}

}  // namespace

RecipeScene registrySceneOf(const RegistryState& registry, QSizeF size, qreal scale) {
    const std::vector<ListedService>& services = registry.services;
    const std::vector<RegistryConsumer>& consumers = registry.consumers;
    if (services.empty() && consumers.empty())
        return FramedScene::empty(
            registry.path,
            RegistryScene::tr(
                "No services are registered yet. Any program's service registry appears here automatically."));
    FramedScene out(registry.path,
                    RegistryScene::tr("each instance is an ephemeral znode, registered until its session ends"), size,
                    scale);
    const QString title = services.empty() ? RegistryScene::tr("No registered instances")
                                           : RegistryScene::tr("Registered instances: %1").arg(services.size());
    const auto boxes = out.addFrame(title, {{200, 136}, {184, 104}}, services.size(), FramedScene::Fill::Row);
    for (std::size_t i = 0; i < boxes.size(); ++i)
        out.addCard(cardOf(services[i], boxes[i]));
    const auto clients = out.layoutClients({{300, 104}, {284, 88}}, consumers.size());
    for (std::size_t i = 0; i < clients.size(); ++i) {
        out.addCard(cardOf(consumers[i], clients[i]));
        out.addWatch(clients[i], {clients[i].center().x(), out.frameEnd()}, RegistryScene::tr("watches"));
    }
    return out.scene();
}

}  // namespace qs::app
