// The large picture of a recipe. That of a lock has a switch for the fence of the file. While the clients wait for time
// to go on, there is a button for that, and one that begins a recipe where that must be asked for. The tooltip of a
// card has the whole name of its znode, and the session.
#pragma once

#include <QWidget>
#include <functional>

#include "app/workspaces/recipes/recipe_scene.h"

class QCheckBox;
class QPushButton;

namespace qs::app {

class RecipeCanvas : public QWidget {
    Q_OBJECT
public:
    /// Makes the scene for a picture of that size, with that factor for type.
    using SceneFactory = std::function<RecipeScene(QSizeF, qreal)>;

    explicit RecipeCanvas(QWidget* parent = nullptr);

    /// Shows what `make` makes, now and in any further size. `fencingDisabledReason`: the reason for which the fence
    /// cannot be switched; empty: it can.
    void showScene(SceneFactory factory, const QString& fencingDisabledReason);
    const RecipeScene& scene() const { return m_scene; }
    /// Size of the scene. It is larger than the canvas if that is too low for a picture, and is drawn smaller then.
    QSizeF sceneSize() const { return QSizeF(size()) / zoom(); }
    /// The picture in words, for readers of the screen.
    QString accessibleText() const;

signals:
    void resumeRequested();
    void startRequested();
    /// The user wants a file with or without a fence.
    void fencingToggled(bool on);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void refresh();
    qreal zoom() const;

    SceneFactory m_factory;
    RecipeScene m_scene;
    void positionButton(QPushButton& button, bool isShown);

    QCheckBox* m_fencing;
    QPushButton* m_resume;
    QPushButton* m_start;
    bool m_showsFocusRing = false;  ///< the focus came by the Tab key, and is shown
};

}  // namespace qs::app
