// The options of a fault test. Each change is saved at once.
#pragma once

#include <QDialog>

class QFormLayout;
class QLineEdit;
class QTabWidget;

namespace qs::tabs {

/// Creates a field that edits the faultTestSetting() with this name.
QLineEdit* faultTestField(const QString& name, const QString& placeholder);

class FaultTestOptionsDialog : public QDialog {
    Q_OBJECT
public:
    explicit FaultTestOptionsDialog(QWidget* parent);

private:
    QFormLayout* addPage(const QString& title);
    void addRunsPage();
    void addServicePage();
    void addInstancesPage();
    void addFailuresPage();

    QTabWidget* m_pages;
};

}  // namespace qs::tabs
