// The picture of a configuration centre: its newest values in a frame, and below it the readers, each with an arrow to
// the value that it has.
#include <QCoreApplication>
#include <algorithm>

#include "app/model/store/znode_text.h"
#include "app/workspaces/recipes/framed_scene.h"

namespace qs::app {

namespace {

class ConfigScene {
    Q_DECLARE_TR_FUNCTIONS(ConfigScene)
public:
    explicit ConfigScene(const ConfigPicture& config) : m_config(config) {}

    RecipeScene make(QSizeF size, qreal scale) const {
        const std::vector<ConfigValue>& values = m_config.values;
        if (values.empty())
            return FramedScene::empty(
                m_config.path,
                tr("No program reads a value yet. The configuration of any program appears here by itself."));
        FramedScene out(m_config.path, tr("a watch says that the value has changed, and not to what"), size, scale);
        const auto places = out.addFrame(tr("Values, the newest at the right"), {{184, 116}, {184, 96}}, values.size(),
                                         FramedScene::Fill::NewestRow);
        const std::size_t first = values.size() - places.size();
        for (std::size_t i = 0; i < places.size(); ++i)
            out.addCard(cardOf(first + i, places[i]));
        const auto clients = out.placeClients({{196, 84}, {196, 72}}, m_config.readers.size());
        for (std::size_t i = 0; i < clients.size(); ++i) {
            const ConfigReader& reader = m_config.readers[i];
            out.addCard(cardOf(reader, clients[i]));
            if (!reader.value || *reader.value < first) continue;
            const QRectF& value = places[*reader.value - first];
            out.addWatch(clients[i], {value.center().x(), value.bottom()});
        }
        return out.scene();
    }

private:
    static QString wordsOf(const ConfigValue& value) {
        return value.text.isEmpty() ? tr("(empty)", "a value") : value.text;
    }

    RecipeCard cardOf(std::size_t i, const QRectF& box) const {
        const ConfigValue& value = m_config.values[i];
        const bool isNow = i + 1 == m_config.values.size();
        const auto readers = std::ranges::count(m_config.readers, std::optional(i), &ConfigReader::value);
        RecipeCard out;
        out.box = box;
        out.who = wordsOf(value);
        out.znode = value.by.isEmpty() ? QString() : tr("set by %1").arg(value.by);
        out.state = readers > 0    ? tr("%n client(s) have it", nullptr, static_cast<int>(readers))
                    : value.isSeen ? tr("nobody has it now")
                    : isNow        ? tr("nobody has it yet")
                                   : tr("nobody ever saw it");
        out.look = isNow ? RecipeCard::Look::Good : value.isSeen ? RecipeCard::Look::Waiting : RecipeCard::Look::Late;
        out.place = tr("version %1").arg(value.version);
        out.tip = tr("zxid %1").arg(toText(value.zxid));
        return out;
    }

    RecipeCard cardOf(const ConfigReader& reader, const QRectF& box) const {
        const bool isRight = reader.value == m_config.values.size() - 1;
        RecipeCard out;
        out.look = isRight ? RecipeCard::Look::Waiting : RecipeCard::Look::Bad;
        out.box = box;
        out.who = reader.who;
        if (reader.isFrozen) out.place = tr("frozen", "a client");
        out.state = !reader.value ? tr("has an older value")
                    : isRight     ? tr("is up to date")
                                  : tr("still has %1").arg(wordsOf(m_config.values[*reader.value]));
        return out;
    }

    const ConfigPicture& m_config;
};

}  // namespace

RecipeScene configSceneOf(const ConfigPicture& config, QSizeF size, qreal scale) {
    return ConfigScene(config).make(size, scale);
}

}  // namespace qs::app
