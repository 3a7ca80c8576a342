// Lists the znodes with unsaved changes as links.
#pragma once

#include <QLabel>
#include <string>
#include <vector>

namespace qs::views {

class PendingDialogTracker;

/// Returns the paths in `first`, followed by those in `more` that are not already included.
std::vector<std::string> unionOfPaths(std::vector<std::string> first, const std::vector<std::string>& more);
/// Formats up to five paths as "/a, /b", followed by the number of remaining paths.
QString formatPathList(const std::vector<std::string>& paths);

/// The label never wraps, because a wrapping label would force the panel to its full preferred height.
class UnsavedPathsLabel : public QLabel {
    Q_OBJECT
public:
    explicit UnsavedPathsLabel(QWidget* parent = nullptr);

    /// Lists the `drafts` of the editor and the paths of the `dialogs`. A dialog that waits for its response is listed
    /// as being saved. The label is hidden if there are no paths.
    void setPaths(const std::vector<std::string>& drafts, const PendingDialogTracker& dialogs);

signals:
    void pathClicked(const std::string& path);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showPaths();
    /// Returns `line` with links to the `paths`, which must not be empty.
    QString withLinks(const QString& line, const std::vector<std::string>& paths) const;
    void showAllPathsMenu();

    std::vector<std::string> m_unsaved;
    std::vector<std::string> m_saving;
};

}  // namespace qs::views
