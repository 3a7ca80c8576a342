// The picture of unique names: a card for each, the newest first, and how far the numbers can be relied on.
#include <QCoreApplication>

#include "app/model/store/text.h"
#include "app/workspaces/recipes/framed_scene.h"

namespace qs::app {

namespace {

class NamesScene {
    Q_DECLARE_TR_FUNCTIONS(NamesScene)
public:
    explicit NamesScene(const NamesPicture& names) : m_names(names) {}

    RecipeScene make(QSizeF size, qreal scale) const {
        if (m_names.names.empty())
            return FramedScene::empty(
                m_names.path,
                tr("No name is given yet. The numbered znodes of any program appear here by themselves."));
        const QString rule = tr("the ensemble numbers the znodes, and no number comes twice while %1 lives");
        FramedScene out(m_names.path, rule.arg(spelt(m_names.path)), size, scale);
        const auto places =
            out.addFrame(titleWords(), {{200, 84}, {184, 72}}, m_names.names.size(), FramedScene::Fill::Newest);
        for (std::size_t i = 0; i < places.size(); ++i)
            out.addCard(cardOf(m_names.names[i], places[i]));
        return out.scene();
    }

private:
    QString titleWords() const {
        if (!m_names.isThere) return tr("The parent is gone: the next one begins with 0 again");
        return tr("Names, the newest first. The next number is %1").arg(m_names.next);
    }

    static RecipeCard cardOf(const GivenName& name, const QRectF& box) {
        RecipeCard out;
        out.look = name.isTwice  ? RecipeCard::Look::Bad
                   : name.isGone ? RecipeCard::Look::Late
                                 : RecipeCard::Look::Waiting;
        out.box = box;
        out.who = QString::number(name.number);
        out.place = name.who;
        out.state = stateOf(name);
        out.tip = name.znode;
        return out;
    }

    static QString stateOf(const GivenName& name) {
        if (name.isTwice) return name.isGone ? tr("given twice, this one is deleted") : tr("given twice");
        if (name.isGone) return tr("is deleted");
        return name.number < 0 ? tr("after 2147483647") : name.znode;
    }

    const NamesPicture& m_names;
};

}  // namespace

RecipeScene namesSceneOf(const NamesPicture& names, QSizeF size, qreal scale) {
    return NamesScene(names).make(size, scale);
}

}  // namespace qs::app
