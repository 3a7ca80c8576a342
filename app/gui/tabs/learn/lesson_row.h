// A row in the lesson list. It shows the lesson's question, its main term, its length and the student's progress.
#pragma once

#include <QAbstractButton>

namespace qs::tabs {

/// A built-in lesson, a demo, a workshop or a section of the guide, in the UI language.
struct LessonEntry {
    QString question;
    QString filePath = {};    ///< For the guide, a link to the section. Empty for a workshop.
    int pageCount = 0;        ///< 0 unless the entry is a lesson.
    QString chapter = {};     ///< The name of its section in order.txt, "workshops" or "guide".
    QStringList terms = {};   ///< The terms that the lesson teaches. The row shows the first one.
    QString keywords = {};    ///< Additional search keywords, separated by spaces.
    bool isExercise = false;  ///< The entry is a lesson without questions.
    QString text = {};        ///< Everything that it says, for the search.
    int workshopMinutes = 0;  ///< 0 unless the entry is a workshop.
    qsizetype workshop = 0;   ///< The index of the workshop, which is the same in every language.

    bool isLesson() const { return pageCount > 0; }
    bool isWorkshop() const { return workshopMinutes > 0; }
    bool isInGuide() const { return chapter == u"guide"; }
    /// Whether it is a lesson whose every page the student has done.
    bool isCompleted() const;
};

/// Returns the lesson or exercise that follows `file` on the path, or an empty entry if there is none.
LessonEntry lessonAfter(const QString& file, const QList<LessonEntry>& lessons);

class LessonRow : public QAbstractButton {
    Q_OBJECT
public:
    /// `number` is the lesson's place in its chapter. With 0, an icon shows the kind of the entry instead. The row that
    /// `isNext` is the one that the page's button opens.
    LessonRow(const LessonEntry& lesson, int number, bool isNext, QWidget* parent = nullptr);

    const LessonEntry& lesson() const { return m_lesson; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintMarker(QPainter& painter, const QRectF& box) const;
    QString tagText() const;
    QString lengthText() const;

    const LessonEntry m_lesson;
    const int m_number;
    const bool m_isNext;
    const int m_completedPages;
};

}  // namespace qs::tabs
