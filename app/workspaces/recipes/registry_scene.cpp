// The picture of a service registry: the services that are listed in a frame, and below it the consumers with what each
// of them takes for true.
#include <QCoreApplication>
#include <algorithm>

#include "app/model/store/znode_text.h"
#include "app/workspaces/recipes/framed_scene.h"

namespace qs::app {

namespace {

class RegistryScene {
    Q_DECLARE_TR_FUNCTIONS(RegistryScene)
public:
    explicit RegistryScene(const RegistryPicture& registry) : m_registry(registry) {}

    RecipeScene make(QSizeF size, qreal scale) const {
        const std::vector<ListedService>& services = m_registry.services;
        const std::vector<RegistryConsumer>& consumers = m_registry.consumers;
        if (services.empty() && consumers.empty())
            return FramedScene::empty(
                m_registry.path, tr("No service is listed yet. The registry of any program appears here by itself."));
        FramedScene out(m_registry.path, tr("who has a znode here is listed, until the session ends"), size, scale);
        const QString title =
            services.empty() ? tr("No service is listed") : tr("Listed services: %1").arg(services.size());
        const auto places = out.addFrame(title, {{200, 136}, {184, 104}}, services.size(), FramedScene::Fill::Row);
        for (std::size_t i = 0; i < places.size(); ++i)
            out.addCard(cardOf(services[i], places[i]));
        const auto clients = out.placeClients({{300, 104}, {284, 88}}, consumers.size());
        for (std::size_t i = 0; i < clients.size(); ++i) {
            out.addCard(cardOf(consumers[i], clients[i]));
            out.addWatch(clients[i], {clients[i].center().x(), out.frameEnd()}, tr("watches"));
        }
        return out.scene();
    }

private:
    static RecipeCard cardOf(const ListedService& service, const QRectF& box) {
        using enum trace::ClientState;
        RecipeCard out;
        out.box = box;
        out.who = service.name;
        out.showLife(service.life, service.timeoutMs);
        out.look = out.runsOut ? RecipeCard::Look::Late : RecipeCard::Look::Good;
        const QString silent = tr("%1 s", "how long a service is silent").arg(service.silentFor.ms() / 1000);
        out.state = service.state == Dead     ? tr("crashed, still listed")
                    : service.state == Frozen ? tr("frozen, still listed")
                    : out.runsOut             ? tr("silent, still listed")
                                              : tr("is listed");
        if (out.runsOut) out.place = silent;
        const qreal timeout = std::max(1, service.timeoutMs);
        out.tip = tr("session %1, timeout %2 s").arg(toText(service.session), QString::number(timeout / 1000));
        return out;
    }

    static RecipeCard cardOf(const RegistryConsumer& consumer, const QRectF& box) {
        const bool isRight = consumer.gone.isEmpty() && consumer.missed.isEmpty();
        RecipeCard out;
        out.look = isRight ? RecipeCard::Look::Waiting : RecipeCard::Look::Bad;
        out.box = box;
        out.isText = true;
        out.who = consumer.who;
        out.place = consumer.isFrozen ? tr("frozen", "a client") : tr("looks services up", "a client");
        out.state = beliefOf(consumer);
        return out;
    }

    static QString beliefOf(const RegistryConsumer& consumer) {
        if (!consumer.gone.isEmpty()) return tr("Still believes in %1.").arg(consumer.gone.join(u", "));
        if (!consumer.missed.isEmpty()) return tr("Does not know of %1 yet.").arg(consumer.missed.join(u", "));
        return tr("Knows all %n service(s).", nullptr, static_cast<int>(consumer.known));
    }

    const RegistryPicture& m_registry;
};

}  // namespace

RecipeScene registrySceneOf(const RegistryPicture& registry, QSizeF size, qreal scale) {
    return RegistryScene(registry).make(size, scale);
}

}  // namespace qs::app
