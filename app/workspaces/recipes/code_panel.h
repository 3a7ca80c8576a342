// The panel that shows the code: the recipe as a short program for kazoo, Curator or the C client, with the connect
// string of this ensemble in it, ready to be run.
#pragma once

#include <QWidget>

#include "app/model/run/live_status.h"
#include "engine/trace/command/command.h"

class QComboBox;
class QPlainTextEdit;

namespace qs::app {

class WrappedLabel;

class CodePanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int Width = 480;  ///< in pixels, to be scaled

    explicit CodePanel(const LiveStatus& live, QWidget* parent = nullptr);

    void showRecipe(command::Recipe recipe);

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void loadCode();
    void applyStyle();

    const LiveStatus& m_live;
    command::Recipe m_recipe = command::Recipe::Lock;
    QComboBox* m_library;
    QPlainTextEdit* m_code;
    WrappedLabel* m_noPorts;  ///< stands while no program can connect
};

}  // namespace qs::app
