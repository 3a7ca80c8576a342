// Base class for flat table models with fixed column titles. A subclass implements size() and data().
#pragma once

#include <QAbstractTableModel>
#include <QStringList>
#include <utility>

namespace qs::ui {

class TableModel : public QAbstractTableModel {
public:
    explicit TableModel(QStringList titles, QObject* parent = nullptr)
        : QAbstractTableModel(parent), m_titles(std::move(titles)) {}

    int rowCount(const QModelIndex& parent = {}) const final { return parent.isValid() ? 0 : static_cast<int>(size()); }
    int columnCount(const QModelIndex& parent = {}) const final {
        return parent.isValid() ? 0 : static_cast<int>(m_titles.size());
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const final {
        return orientation == Qt::Horizontal && role == Qt::DisplayRole ? m_titles.value(section) : QVariant();
    }

private:
    /// Returns the number of rows.
    virtual std::size_t size() const = 0;

    const QStringList m_titles;
};

}  // namespace qs::ui
