// Builds the scene for the naming service recipe. It shows one card per name, newest first, and explains when names are
// guaranteed to be unique.
#include <QCoreApplication>

#include "app/common/strings/to_qstring.h"
#include "app/gui/tabs/explore/recipes/framed_scene_builder.h"

namespace qs::tabs {

namespace {

struct NamesScene {
    Q_DECLARE_TR_FUNCTIONS(NamesScene)
};

QString titleText(const model::NamingState& names) {
    if (!names.parentExists)
        return NamesScene::tr("The parent was deleted. If it is recreated, numbering restarts at 0");
    return NamesScene::tr("Names, newest first. The next sequence number is %1").arg(names.nextNumber);
}

QString stateOf(const model::AssignedName& name) {
    if (name.isDuplicate) return name.isDeleted ? NamesScene::tr("duplicate, deleted") : NamesScene::tr("duplicate");
    if (name.isDeleted) return NamesScene::tr("deleted");
    return name.number < 0 ? NamesScene::tr("counter overflowed") : name.znodeName;
}

RecipeCard::Style cardStyleOf(const model::AssignedName& name) {
    if (name.isDuplicate) return RecipeCard::Style::Error;
    return name.isDeleted ? RecipeCard::Style::Stale : RecipeCard::Style::Waiting;
}

RecipeCard cardOf(const model::AssignedName& name, const QRectF& box) {
    RecipeCard out;
    out.style = cardStyleOf(name);
    out.box = box;
    out.title = QString::number(name.number);
    out.badge = name.clientLabel;
    out.stateText = stateOf(name);
    out.toolTip = name.znodeName;
    return out;
}

}  // namespace

RecipeScene namingSceneOf(const model::NamingState& names, QSizeF size, qreal scale) {
    if (names.names.empty())
        return FramedSceneBuilder::placeholderScene(
            names.path, NamesScene::tr("No persistent sequential znode has been seen in the recent history."));

    const QString subtitle =
        NamesScene::tr("the ensemble assigns sequence numbers, which are unique as long as %1 exists");
    FramedSceneBuilder out(names.path, subtitle.arg(toQString(names.path)), size, scale);

    const auto boxes = out.addFrame(titleText(names), {{200, 84}, {184, 72}}, names.names.size(),
                                    FramedSceneBuilder::CardFillMode::NewestInGrid);
    for (std::size_t i = 0; i < boxes.size(); ++i)
        out.addCard(cardOf(names.names[i], boxes[i]));
    return out.scene();
}

}  // namespace qs::tabs
