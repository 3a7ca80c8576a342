// A row of joined buttons, exactly one of which is selected.
#pragma once

#include <QButtonGroup>
#include <QPushButton>

namespace qs::ui {

class SegmentedControl : public QWidget {
    Q_OBJECT

public:
    explicit SegmentedControl(QWidget* parent = nullptr);

    /// Appends a segment with the object name `name`. The first segment is selected.
    QPushButton* addSegment(const QString& name, const QString& text, const QString& toolTip = {});
    /// Hides or shows the last segment.
    void setLastVisible(bool isVisible);
    int currentIndex() const { return m_group.checkedId(); }
    void setCurrentIndex(int index) { m_group.button(index)->setChecked(true); }

signals:
    /// Emitted when the user selects a segment.
    void activated(int index);

private:
    QButtonGroup m_group;
};

}  // namespace qs::ui
