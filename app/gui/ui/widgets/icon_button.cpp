#include "app/gui/ui/widgets/icon_button.h"

#include <QMenu>

#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/widgets/builders.h"

namespace qs::ui {

namespace {

constexpr int IconButtonSize = 32;
constexpr int IconButtonIconSize = 20;

QToolButton* makeSquareButton(const QString& name, QWidget* parent) {
    QToolButton* button = makeToolButton(name, {}, {}, parent);
    button->setAutoRaise(true);

    followFont(button, [button] {
        button->setFixedSize(scaled(IconButtonSize), scaled(IconButtonSize));
        button->setIconSize({scaled(IconButtonIconSize), scaled(IconButtonIconSize)});
    });
    return button;
}

}  // namespace

QToolButton* makeIconButton(const QString& name, Icon icon, const QString& toolTip, QWidget* parent) {
    QToolButton* button = makeSquareButton(name, parent);
    button->setIcon(lineIcon(icon));
    button->setToolTip(toolTip);
    button->setAccessibleName(toolTip);
    return button;
}

QToolButton* makeIconButton(const QString& name, QAction* action, QWidget* parent) {
    QToolButton* button = makeSquareButton(name, parent);
    button->setDefaultAction(action);
    return button;
}

QToolButton* makeMenuButton(const QString& name) {
    QToolButton* button = makeIconButton(name, Icon::More, QMenu::tr("More actions"), nullptr);
    addMenuTo(*button);
    return button;
}

}  // namespace qs::ui
