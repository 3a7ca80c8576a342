// The top of a page: its title, a tag and a sentence about its state, its buttons, and a menu of rare actions.
#pragma once

#include <QPointer>
#include <QWidget>

#include "app/gui/ui/style/icons.h"
#include "app/gui/ui/style/tone.h"

class QBoxLayout;
class QMenu;

namespace qs::ui {

class PageButton;
class TagLabel;
class WrappedLabel;

class PageHeader : public QWidget {
public:
    /// The object names of the parts are `name` followed by "Title", "Summary", "State" and "Menu".
    explicit PageHeader(const QString& name);

    void setTexts(const QString& title, const QString& summary = {}, const Tag& state = {});
    /// The first button is the page's primary action.
    PageButton* addButton(const QString& name, Icon icon, const QString& text = {});
    /// Adds the menu after the buttons.
    QMenu* addMenu();
    /// Shows a picture at the right. Takes ownership of `picture`, which may be null, and deletes the previous one.
    void setPicture(QWidget* picture);

private:
    WrappedLabel* m_title;
    TagLabel* m_state;
    WrappedLabel* m_summary;
    QBoxLayout* m_buttons;
    QPointer<QWidget> m_picture;
};

}  // namespace qs::ui
