// A view in which Ctrl+F finds something, while the keyboard is anywhere in it.
#pragma once

namespace qs::app {

class Searchable {
public:
    virtual ~Searchable() = default;
    /// Moves the keyboard to the field for the text to find.
    virtual void find() = 0;
};

}  // namespace qs::app
