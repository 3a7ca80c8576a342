// Builds the scene for the configuration management recipe. A frame shows the most recent values. Each reader appears
// below the frame with an arrow to the value that it has cached.
#include <QCoreApplication>
#include <algorithm>

#include "app/gui/tabs/explore/recipes/framed_scene_builder.h"

namespace qs::tabs {

namespace {

struct ConfigScene {
    Q_DECLARE_TR_FUNCTIONS(ConfigScene)
};

QString configValueText(const model::ConfigValue& value) {
    return value.text.isEmpty() ? ConfigScene::tr("(empty)", "a value") : value.text;
}

QString valueStateText(const model::ConfigState& config, std::size_t i) {
    const auto readers = std::ranges::count_if(
        config.readers, [i](const model::ConfigReader& each) { return each.valueIndex == i && !each.isUncertain; });
    if (readers > 0) return ConfigScene::tr("cached by %n client(s)", nullptr, static_cast<int>(readers));

    const bool isCurrent = i + 1 == config.values.size();
    if (config.values[i].wasRead)
        return isCurrent ? ConfigScene::tr("has been read") : ConfigScene::tr("read, then replaced");
    if (!config.areReadsComplete) return ConfigScene::tr("no read recorded");
    return isCurrent ? ConfigScene::tr("not read yet") : ConfigScene::tr("never read");
}

RecipeCard::Style valueStyle(const model::ConfigState& config, std::size_t i) {
    const bool isCurrent = i + 1 == config.values.size();
    if (isCurrent) return RecipeCard::Style::Good;

    const bool mayHaveBeenRead = config.values[i].wasRead || !config.areReadsComplete;
    return mayHaveBeenRead ? RecipeCard::Style::Waiting : RecipeCard::Style::Stale;
}

QString readerStateText(const model::ConfigState& config, const model::ConfigReader& reader) {
    if (reader.isUncertain) return ConfigScene::tr("value unknown");
    if (!reader.valueIndex) return ConfigScene::tr("has a stale value");
    if (*reader.valueIndex + 1 == config.values.size()) return ConfigScene::tr("up to date");
    return ConfigScene::tr("still has %1").arg(configValueText(config.values[*reader.valueIndex]));
}

RecipeCard cardOf(const model::ConfigState& config, std::size_t i, const QRectF& box) {
    const model::ConfigValue& value = config.values[i];
    RecipeCard out;
    out.box = box;
    out.title = configValueText(value);
    out.znodeName = value.writerName.isEmpty() ? QString() : ConfigScene::tr("set by %1").arg(value.writerName);
    out.stateText = valueStateText(config, i);
    out.style = valueStyle(config, i);
    out.badge = ConfigScene::tr("version %1").arg(value.version);
    return out;
}

RecipeCard cardOf(const model::ConfigState& config, const model::ConfigReader& reader, const QRectF& box) {
    const bool isUpToDate = reader.valueIndex == config.values.size() - 1;
    RecipeCard out;
    out.style = isUpToDate || reader.isUncertain ? RecipeCard::Style::Waiting : RecipeCard::Style::Error;
    out.box = box;
    out.title = reader.clientLabel;
    if (reader.isFrozen) out.badge = ConfigScene::tr("frozen", "a client");
    if (reader.isUncertain)
        out.toolTip = ConfigScene::tr(
            "Its watch has fired. It may have read again without a watch, and such reads are not all recorded.");
    out.stateText = readerStateText(config, reader);
    return out;
}

}  // namespace

RecipeScene configSceneOf(const model::ConfigState& config, QSizeF size, qreal scale) {
    const std::vector<model::ConfigValue>& values = config.values;
    if (values.empty())
        return FramedSceneBuilder::placeholderScene(
            config.path, ConfigScene::tr("No watch on a value has been seen. Enter a path above to show any znode."));

    FramedSceneBuilder out(
        config.path, ConfigScene::tr("a watch event signals a change but does not carry the new value"), size, scale);

    const auto boxes = out.addFrame(ConfigScene::tr("Values, newest on the right"), {{184, 116}, {184, 96}},
                                    values.size(), FramedSceneBuilder::CardFillMode::NewestInRow);
    const std::size_t first = values.size() - boxes.size();
    for (std::size_t i = 0; i < boxes.size(); ++i)
        out.addCard(cardOf(config, first + i, boxes[i]));

    const auto clients = out.layoutClients({{196, 84}, {196, 72}}, config.readers.size());
    for (std::size_t i = 0; i < clients.size(); ++i) {
        const model::ConfigReader& reader = config.readers[i];
        out.addCard(cardOf(config, reader, clients[i]));

        const bool isValueShown = !reader.isUncertain && reader.valueIndex && *reader.valueIndex >= first;
        if (!isValueShown) continue;
        const QRectF& value = boxes[*reader.valueIndex - first];
        out.addWatchArrow(clients[i], {value.center().x(), value.bottom()});
    }
    return out.scene();
}

}  // namespace qs::tabs
