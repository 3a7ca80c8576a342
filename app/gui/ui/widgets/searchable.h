// Interface for a view that handles Ctrl+F while the focus is inside it.
#pragma once

namespace qs::ui {

class Searchable {
public:
    virtual ~Searchable() = default;
    /// Focuses the search field.
    virtual void focusSearchField() = 0;
};

}  // namespace qs::ui
