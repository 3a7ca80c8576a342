// The picture of unique names: a card for each, the newest first, and how far the numbers can be relied on.
#include <QCoreApplication>

#include "app/model/store/text.h"
#include "app/workspaces/recipes/framed_scene.h"

namespace qs::app {

namespace {

struct NamesScene {
    Q_DECLARE_TR_FUNCTIONS(NamesScene)
};

QString titleText(const NamesState& names) {
    if (!names.isThere) return NamesScene::tr("The parent was deleted. If it is recreated, numbering restarts at 0");
    return NamesScene::tr("Names, newest first. The next sequence number is %1").arg(names.next);
}

QString stateOf(const GivenName& name) {
    if (name.isTwice) return name.isGone ? NamesScene::tr("duplicate, deleted") : NamesScene::tr("duplicate");
    if (name.isGone) return NamesScene::tr("deleted");
    return name.number < 0 ? NamesScene::tr("counter overflowed") : name.znode;
}

RecipeCard cardOf(const GivenName& name, const QRectF& box) {
    RecipeCard out;
    out.look = name.isTwice ? RecipeCard::Look::Bad : name.isGone ? RecipeCard::Look::Late : RecipeCard::Look::Waiting;
    out.box = box;
    out.who = QString::number(name.number);
    out.badge = name.who;
    out.state = stateOf(name);
    out.tip = name.znode;
    return out;
}

}  // namespace

RecipeScene namesSceneOf(const NamesState& names, QSizeF size, qreal scale) {
    if (names.names.empty())
        return FramedScene::empty(
            names.path,
            NamesScene::tr(
                "No names have been assigned yet. Any program's sequential znodes appear here automatically."));
    const QString rule = NamesScene::tr("the ensemble assigns sequence numbers, which are unique as long as %1 exists");
    FramedScene out(names.path, rule.arg(spelt(names.path)), size, scale);
    const auto boxes =
        out.addFrame(titleText(names), {{200, 84}, {184, 72}}, names.names.size(), FramedScene::Fill::Newest);
    for (std::size_t i = 0; i < boxes.size(); ++i)
        out.addCard(cardOf(names.names[i], boxes[i]));
    return out.scene();
}

}  // namespace qs::app
