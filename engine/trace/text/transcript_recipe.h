// The part of the transcript about clients that run a recipe.
#pragma once

#include <string>

#include "engine/trace/record/tables.h"

namespace qs::trace {

std::string recipeText(const SessionNamed& e, const Tables& t);
std::string recipeText(const RecipeChanged& e, const Tables& t);
std::string recipeText(const LockBelieved& e, const Tables& t);
std::string recipeText(const ClientLearned& e, const Tables& t);
std::string recipeText(const FileWritten& e, const Tables& t);
std::string recipeText(const ClientChanged& e, const Tables& t);

}  // namespace qs::trace
