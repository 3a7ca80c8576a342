#include "app/gui/tabs/explore/recipes/recipe_canvas.h"

#include <QCheckBox>
#include <QFocusEvent>
#include <QPushButton>
#include <QStringList>
#include <algorithm>
#include <utility>

#include "app/gui/tabs/explore/recipes/scene_painter.h"
#include "app/gui/ui/style/event_watcher.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::tabs {

using namespace Qt::StringLiterals;

RecipeCanvas::RecipeCanvas(QWidget* parent)
    : QWidget(parent),
      m_fencing(ui::named(new QCheckBox(tr("Reject stale fencing tokens"), this), u"lockFence"_s)),
      m_resume(ui::named(new QPushButton(tr("Resume"), this), u"recipeGoOn"_s)),
      m_start(ui::named(new QPushButton(tr("Run example"), this), u"recipeBegin"_s)) {
    setObjectName(u"recipeCanvas"_s);
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Clients"));

    m_fencing->hide();
    connect(m_fencing, &QCheckBox::clicked, this, &RecipeCanvas::fencingToggled);
    m_resume->hide();
    connect(m_resume, &QPushButton::clicked, this, &RecipeCanvas::resumeRequested);
    m_start->hide();
    connect(m_start, &QPushButton::clicked, this, &RecipeCanvas::startRequested);

    for (const auto type : {QEvent::Resize, QEvent::FontChange})
        ui::onEvent(this, type, [this] { refresh(); });
    ui::onToolTip(this, [this](QPoint position) {
        for (const RecipeCard& card : m_scene.cards)
            if (sceneTransform().mapRect(card.box).contains(position)) return card.toolTip;
        return QString();
    });
}

void RecipeCanvas::showScene(SceneFactory factory, const QString& fencingDisabledReason) {
    m_factory = std::move(factory);
    ui::setAvailability(*m_fencing, fencingDisabledReason);
    refresh();
}

void RecipeCanvas::setPresenting(bool on) {
    if (std::exchange(m_isPresenting, on) == on) return;

    refresh();
    update();
}

qreal RecipeCanvas::zoom() const {
    constexpr QSizeF FullSize(1020, 480);                        // fits four clients with cards of the normal size
    constexpr QSizeF PresentedSize(RecipeScene::MinWidth, 400);  // leaves room for the labels between the two rows
    constexpr qreal MinZoom = 0.5;
    const auto zoomToFit = [this](QSizeF scene) {
        return std::min(width() / scene.width(), height() / scene.height()) / ui::fontScale();
    };

    const qreal growth = zoomToFit(m_isPresenting ? PresentedSize : FullSize);
    if (growth > 1) return growth;
    return std::clamp(zoomToFit({RecipeScene::MinWidth, RecipeScene::MinHeight}), MinZoom, 1.0);
}

QSizeF RecipeCanvas::sceneSize() const {
    constexpr QSizeF MaxSize(1280, 520);
    return (QSizeF(size()) / zoom()).boundedTo(MaxSize * ui::fontScale());
}

QTransform RecipeCanvas::sceneTransform() const {
    const QSizeF margin = (QSizeF(size()) - sceneSize() * zoom()) / 2;
    return QTransform::fromTranslate(margin.width(), margin.height()).scale(zoom(), zoom());
}

void RecipeCanvas::refresh() {
    if (!m_factory) return;

    RecipeScene scene = m_factory(sceneSize(), ui::fontScale());
    const bool hasFencingOption = scene.resource && scene.resource->representsResource;
    m_fencing->setVisible(hasFencingOption);
    if (hasFencingOption) {
        m_fencing->setGeometry(sceneTransform().mapRect(scene.resource->fencingCheckBoxRect).toRect());
        m_fencing->setFont(ui::scaledFont(font(), zoom()));
        m_fencing->setChecked(scene.resource->hasFencing);
    }

    const bool isSame = scene == m_scene;
    m_scene = std::move(scene);
    positionButton(*m_resume, m_scene.showsResumeButton);
    positionButton(*m_start, m_scene.showsStartButton);

    if (isSame) return;
    setAccessibleDescription(accessibleText());
    update();
}

/// Places the button below the placeholder text of an empty scene, or otherwise at the top right.
void RecipeCanvas::positionButton(QPushButton& button, bool isShown) {
    // Take focus before hiding the button, or focus would jump to an unrelated button.
    if (!isShown && button.hasFocus()) setFocus(Qt::OtherFocusReason);
    button.setVisible(isShown);

    const QSize size = button.sizeHint() + QSize(ui::scaled(20), 0);
    const bool isEmpty = !m_scene.placeholderText.isEmpty();
    const QPoint at = isEmpty ? QPoint((width() - size.width()) / 2, height() / 2 + ui::scaled(40))
                              : QPoint(width() - size.width() - ui::scaled(16), ui::scaled(32) - size.height() / 2);
    button.setGeometry(QRect(at, size));
}

QString RecipeCanvas::accessibleText() const {
    if (!m_scene.placeholderText.isEmpty()) return m_scene.placeholderText;

    QStringList out;
    for (const RecipeCard& card : m_scene.cards)
        out << tr("%1: %2", "client name, state").arg(card.title, card.stateText);
    return out.join(u'\n');
}

void RecipeCanvas::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const Theme theme = ui::themeOf(palette());
    painter.fillRect(rect(), theme.surface);

    painter.setTransform(sceneTransform());
    paintScene(painter, m_scene, theme, QRectF({}, sceneSize()));
    painter.resetTransform();

    if (!hasFocus() || !m_showsFocusRing) return;
    painter.setPen(QPen(theme.accent, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -1, -1));
}

void RecipeCanvas::focusInEvent(QFocusEvent* event) {
    m_showsFocusRing = event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    QWidget::focusInEvent(event);
}

}  // namespace qs::tabs

#include "moc_recipe_canvas.cpp"
