// Several texts of one znode beside each other, with marks on the lines that differ. Long texts are filled in one at a
// time, between which the window answers keys.
#pragma once

#include <QSplitter>
#include <QTimer>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "app/znodes/data_format.h"

namespace qs::app {

class LongLineEdit;

class SideBySide : public QSplitter {
public:
    /// `values`: the data that will be shown. They are shown as `wanted` if that fits all of them.
    SideBySide(const std::vector<const std::string*>& values, DataView wanted, QWidget* parent);

    DataView view() const { return m_view; }
    bool isLong() const { return m_isLong; }
    /// Adds an empty pane that cannot be edited. `name`: its object name.
    LongLineEdit* addPane(const QString& title, const QString& name);
    /// Does a step of the filling after the earlier ones: at once, or if isLong() in a later turn of the event loop.
    void then(std::function<void()> step);
    /// Does the steps that still wait.
    void finish();

private:
    void step();

    DataView m_view;
    bool m_isLong = false;
    std::deque<std::function<void()>> m_steps;
    QTimer m_next;
};

/// Marks the lines of `edit` that `base` lacks by a coloured bar and by bold type, so that the marks do not depend on
/// colour alone.
void markChanges(LongLineEdit& edit, const QString& base);

/// Opens a dialog that shows data which the znode had before beside those that it has now.
void compareValues(const QString& path, const std::string& before, const std::string& now, QWidget* parent);

}  // namespace qs::app
