// Shortens names and paths so that different ones do not read alike.
#pragma once

#include <QFont>
#include <QStringList>

class QAbstractItemView;
class QModelIndex;
class QStyleOptionViewItem;

namespace qs::ui {

/// Returns whether `text` can be what `elided` stands for.
bool canStandFor(const QString& elided, const QString& text);
/// Like elideCell(), but also keeps the places in which `text` differs from those of `others` that it would look like.
QString elideAmong(const QString& text, const QStringList& others, const QFont& font, qreal width,
                   Qt::TextElideMode mode);
/// Returns the texts of the visible cells in the column of `cell`.
QStringList visibleTextsInColumn(const QAbstractItemView& view, const QModelIndex& cell, int role = Qt::DisplayRole);
/// Like elideAmong(), for a cell of an item view. The others are the visible cells of its column, in the given role.
QString elideInColumn(const QString& text, const QStyleOptionViewItem& cell, const QFont& font, qreal width,
                      Qt::TextElideMode mode, int role = Qt::DisplayRole);

}  // namespace qs::ui
