// Shows the recipe as a short, runnable program for kazoo, Curator or the C client, with this ensemble's connect string
// filled in.
#pragma once

#include <QWidget>

#include "app/model/run/live_status.h"
#include "engine/trace/command/command.h"

class QComboBox;
class QPlainTextEdit;

namespace qs::ui {
class WrappedLabel;
}

namespace qs::tabs {

class CodePanel : public QWidget {
    Q_OBJECT
public:
    explicit CodePanel(const model::LiveStatus& live, QWidget* parent = nullptr);

    void showRecipe(command::Recipe recipe);

private:
    void loadCode();

    const model::LiveStatus& m_live;
    command::Recipe m_recipe = command::Recipe::Lock;
    QComboBox* m_library;
    QPlainTextEdit* m_code;
    ui::WrappedLabel* m_noPorts;  ///< Shown if the ensemble accepts no external clients.
};

}  // namespace qs::tabs
