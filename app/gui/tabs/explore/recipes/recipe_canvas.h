// Displays the scene of a recipe. For a lock, it also has a check box that enables fencing. It shows a resume button
// while the simulation is paused, and a button that runs the example of a recipe without clients. A card's tooltip
// shows the full znode name and the session.
#pragma once

#include <QWidget>
#include <functional>

#include "app/gui/tabs/explore/recipes/recipe_scene.h"

class QCheckBox;
class QPushButton;

namespace qs::tabs {

class RecipeCanvas : public QWidget {
    Q_OBJECT
public:
    /// Builds the scene for a given view size and font scale.
    using SceneFactory = std::function<RecipeScene(QSizeF, qreal)>;

    explicit RecipeCanvas(QWidget* parent = nullptr);

    /// Shows the scene that `factory` builds, and rebuilds it on every resize. `fencingDisabledReason` explains why the
    /// fencing check box is disabled, or is empty if it is enabled.
    void showScene(SceneFactory factory, const QString& fencingDisabledReason);
    /// While presenting, the scene shows fewer clients, so that each can be as large as possible.
    void setPresenting(bool on);
    const RecipeScene& scene() const { return m_scene; }
    /// Returns the size of the scene, before it is scaled to the canvas and centered.
    QSizeF sceneSize() const;
    /// Describes the scene for screen readers.
    QString accessibleText() const;

signals:
    void resumeRequested();
    void startRequested();
    /// Emitted when the user turns fencing on or off.
    void fencingToggled(bool on);

protected:
    void paintEvent(QPaintEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void refresh();
    void positionButton(QPushButton& button, bool isShown);
    qreal zoom() const;
    QTransform sceneTransform() const;

    SceneFactory m_factory;
    RecipeScene m_scene;
    QCheckBox* m_fencing;
    QPushButton* m_resume;
    QPushButton* m_start;
    bool m_isPresenting = false;
    bool m_showsFocusRing = false;  ///< True if the canvas received focus from the Tab key.
};

}  // namespace qs::tabs
