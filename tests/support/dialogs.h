// Answers the modal dialog that is open.
#pragma once

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QMessageBox>
#include <QTest>

namespace qs::test {

inline void answerFileDialog(const QString& file) {
    QVERIFY(QApplication::activeModalWidget());
    auto* name = QApplication::activeModalWidget()->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
    name->setText(file);
    QTest::keyClick(name, Qt::Key_Return);
}

inline void answerMessageBox(QMessageBox::ButtonRole role) {
    const auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
    QVERIFY(box);
    for (QAbstractButton* each : box->buttons())
        if (box->buttonRole(each) == role) each->click();
}

}  // namespace qs::test
