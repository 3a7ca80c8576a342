// The large buttons of Explore for ZAB: write, crash the leader, split, heal.
#pragma once

#include "app/views/faults/network_shapes.h"
#include "app/views/playback/writer.h"
#include "app/workspaces/explore/ensemble_row.h"

class QMenu;

namespace qs::app {

class ExploreRow : public EnsembleRow {
    Q_OBJECT
public:
    ExploreRow(const Context& context, Writer& writer, QWidget* parent = nullptr);

private:
    void refreshButtons(const QString& past) override;
    QMenu* makeWriteMenu();
    QMenu* makeSplitMenu();
    void split(NetworkShape shape);
    QString writeTip() const;

    Writer& m_writer;
    LargeButton* m_write;
    LargeButton* m_crash;
    LargeButton* m_split;
    QList<QAction*> m_shapes;
};

}  // namespace qs::app
