// A card in the lesson list. It shows the lesson's question, its main term, its length and the student's progress.
#pragma once

#include <QAbstractButton>

namespace qs::tabs {

/// A built-in lesson, a demo, a workshop or a section of the guide, in the UI language.
struct LessonEntry {
    QString question;
    QString filePath = {};    ///< For the guide, a link to the section. Empty for a workshop.
    int pageCount = 0;        ///< 0 unless the entry is a lesson.
    QString chapter = {};     ///< The name of its section in order.txt, "workshops" or "guide".
    QStringList terms = {};   ///< The terms that the lesson teaches. The card shows the first one.
    QString keywords = {};    ///< Additional search keywords, separated by spaces.
    bool isExercise = false;  ///< The entry is a lesson without questions.
    int workshopMinutes = 0;  ///< 0 unless the entry is a workshop.
    qsizetype workshop = 0;   ///< The index of the workshop, which is the same in every language.

    bool isLesson() const { return pageCount > 0; }
    bool isWorkshop() const { return workshopMinutes > 0; }
    bool isInGuide() const { return chapter == u"guide"; }
};

class LessonCard : public QAbstractButton {
    Q_OBJECT
public:
    static constexpr int MinWidth = 230;  ///< In pixels at font scale 1.

    explicit LessonCard(const LessonEntry& lesson, QWidget* parent = nullptr);

    const LessonEntry& lesson() const { return m_lesson; }
    bool isCompleted() const { return m_lesson.isLesson() && m_completedPages >= m_lesson.pageCount; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QString lengthText() const;
    QString statusText() const;

    const LessonEntry m_lesson;
    const int m_completedPages;
};

}  // namespace qs::tabs
