// Paints the scene of a recipe.
#pragma once

#include <QPainter>

#include "app/gui/tabs/explore/recipes/recipe_scene.h"
#include "app/gui/ui/style/theme.h"

namespace qs::tabs {

/// Paints `scene` into `bounds`. The scene must have been built for the size of `bounds`.
void paintScene(QPainter& painter, const RecipeScene& scene, const Theme& theme, QRectF bounds);

}  // namespace qs::tabs
