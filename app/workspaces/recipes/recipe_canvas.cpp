#include "app/workspaces/recipes/recipe_canvas.h"

#include <QCheckBox>
#include <QFocusEvent>
#include <QHelpEvent>
#include <QPushButton>
#include <QStringList>
#include <QToolTip>
#include <algorithm>
#include <utility>

#include "app/ui/style/type.h"
#include "app/ui/widgets/builders.h"
#include "app/workspaces/recipes/scene_painter.h"

namespace qs::app {

RecipeCanvas::RecipeCanvas(QWidget* parent)
    : QWidget(parent),
      m_fence(named(new QCheckBox(tr("Reject stale fencing tokens"), this), QStringLiteral("lockFence"))),
      m_goOn(named(new QPushButton(tr("Resume"), this), QStringLiteral("recipeGoOn"))),
      m_begin(named(new QPushButton(tr("Start clients"), this), QStringLiteral("recipeBegin"))) {
    setObjectName(QStringLiteral("recipeCanvas"));
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Clients"));
    m_fence->hide();
    connect(m_fence, &QCheckBox::clicked, this, &RecipeCanvas::fenceChosen);
    m_goOn->hide();
    connect(m_goOn, &QPushButton::clicked, this, &RecipeCanvas::resumeRequested);
    m_begin->hide();
    connect(m_begin, &QPushButton::clicked, this, &RecipeCanvas::startRequested);
}

void RecipeCanvas::showScene(Maker make, const QString& whyNoSwitch) {
    m_make = std::move(make);
    m_fence->setEnabled(whyNoSwitch.isEmpty());
    m_fence->setToolTip(whyNoSwitch);
    refresh();
}

qreal RecipeCanvas::zoom() const {
    constexpr qreal MinWidth = 800;      // for the file, a write to it, and the client that writes too late
    constexpr qreal MinFontScale = 0.9;  // of the type at a desk; a narrower picture shows fewer clients instead
    const qreal byWidth = std::max(width() / MinWidth, MinFontScale);
    return std::clamp(std::min<qreal>(height() / qreal(RecipeScene::MinHeight), byWidth) / typeScale(), 0.5, 1.0);
}

void RecipeCanvas::refresh() {
    if (!m_make) return;
    RecipeScene scene = m_make(room(), typeScale());
    const bool hasSwitch = scene.file && scene.file->isFile;
    m_fence->setVisible(hasSwitch);
    if (hasSwitch) {
        m_fence->setGeometry(QTransform::fromScale(zoom(), zoom()).mapRect(scene.file->fenceBox).toRect());
        m_fence->setFont(resized(font(), zoom()));
        m_fence->setChecked(scene.file->hasFence);
    }
    const bool isSame = scene == m_scene;
    m_scene = std::move(scene);
    positionButton(*m_goOn, m_scene.waits);
    positionButton(*m_begin, m_scene.offers);
    if (isSame) return;
    setAccessibleDescription(accessibleText());
    update();
}

/// Below the words in an empty picture, else at the right end of the first line.
void RecipeCanvas::positionButton(QPushButton& button, bool isShown) {
    if (!isShown && button.hasFocus()) setFocus(Qt::OtherFocusReason);  // else it jumps to some other button
    button.setVisible(isShown);
    const QSize size = button.sizeHint() + QSize(scaled(20), 0);
    const bool isEmpty = !m_scene.empty.isEmpty();
    const QPoint at = isEmpty ? QPoint((width() - size.width()) / 2, height() / 2 + scaled(40))
                              : QPoint(width() - size.width() - scaled(16), scaled(32) - size.height() / 2);
    button.setGeometry(QRect(at, size));
}

QString RecipeCanvas::accessibleText() const {
    if (!m_scene.empty.isEmpty()) return m_scene.empty;
    QStringList out;
    for (const RecipeCard& card : m_scene.cards)
        out << tr("%1: %2", "client name, state").arg(card.who, card.state);
    return out.join(u'\n');
}

bool RecipeCanvas::event(QEvent* event) {
    if (event->type() == QEvent::FontChange) refresh();
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto card = std::ranges::find_if(
        m_scene.cards, [&](const RecipeCard& each) { return each.box.contains(QPointF(help->pos()) / zoom()); });
    const bool any = card != m_scene.cards.end() && !card->tip.isEmpty();
    QToolTip::showText(help->globalPos(), any ? card->tip : QString(), this);
    return true;
}

void RecipeCanvas::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const Theme theme = themeOf(palette());
    painter.fillRect(rect(), theme.surface);
    painter.scale(zoom(), zoom());
    paintScene(painter, m_scene, theme, QRectF({}, room()));
    painter.resetTransform();
    if (!hasFocus() || !m_hasRing) return;
    painter.setPen(QPen(theme.accent, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(rect().adjusted(1, 1, -1, -1));
}

void RecipeCanvas::focusInEvent(QFocusEvent* event) {
    m_hasRing = event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    QWidget::focusInEvent(event);
}

void RecipeCanvas::resizeEvent(QResizeEvent*) {
    refresh();
}

}  // namespace qs::app

#include "moc_recipe_canvas.cpp"
