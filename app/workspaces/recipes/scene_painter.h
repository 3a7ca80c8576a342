// Paints the scene of a recipe.
#pragma once

#include <QPainter>

#include "app/ui/style/theme.h"
#include "app/workspaces/recipes/recipe_scene.h"

namespace qs::workspaces {

/// Paints `scene` into `bounds`. The scene must have been built for the size of `bounds`.
void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF bounds);

}  // namespace qs::workspaces
