#include "app/views/znodes/editor/text_find.h"

#include <QRegularExpression>

namespace qs::views {

using namespace Qt::StringLiterals;

bool selectNextMatch(ui::LongLineEdit& edit, const QStringList& terms, int position) {
    if (terms.isEmpty()) return false;
    const QString chunkBoundary = u"(?:%1\\n?)?"_s.arg(ui::LongLineEdit::ContinuationMark);
    QStringList patterns;
    for (const QString& term : terms) {
        QStringList letters;
        for (const char32_t letter : term.toUcs4())
            letters << QRegularExpression::escape(QString::fromUcs4(&letter, 1));
        patterns << letters.join(chunkBoundary);
    }
    const QRegularExpression pattern(patterns.join(u'|'), QRegularExpression::CaseInsensitiveOption);
    const QString text = edit.toPlainText();
    QRegularExpressionMatch match = pattern.match(text, position);
    if (!match.hasMatch() && position > 0) match = pattern.match(text);
    if (!match.hasMatch()) return false;
    QTextCursor cursor(edit.document());
    cursor.setPosition(static_cast<int>(match.capturedStart()));
    cursor.setPosition(static_cast<int>(match.capturedEnd()), QTextCursor::KeepAnchor);
    edit.setTextCursor(cursor);
    return true;
}

}  // namespace qs::views
