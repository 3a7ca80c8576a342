// Lists the znodes with unsaved changes as links.
#pragma once

#include <QLabel>
#include <string>
#include <vector>

namespace qs::views {

/// Returns the paths in `first`, followed by those in `more` that are not already included.
std::vector<std::string> unionOfPaths(std::vector<std::string> first, const std::vector<std::string>& more);
/// Formats up to five paths as "/a, /b", followed by the number of remaining paths.
QString formatPathList(const std::vector<std::string>& paths);

/// The label never wraps, because a wrapping label would force the panel to its full preferred height.
class UnsavedPathsLabel : public QLabel {
    Q_OBJECT
public:
    explicit UnsavedPathsLabel(QWidget* parent = nullptr);

    /// An empty list hides the label.
    void setPaths(const std::vector<std::string>& paths);

signals:
    void pathClicked(const std::string& path);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showPaths();
    void showAllPathsMenu();

    std::vector<std::string> m_paths;
};

}  // namespace qs::views
