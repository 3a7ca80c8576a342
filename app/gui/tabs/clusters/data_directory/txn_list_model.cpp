#include "app/gui/tabs/clusters/data_directory/txn_list_model.h"

#include <algorithm>

#include "app/common/strings/to_qstring.h"
#include "app/model/store/txn_text.h"
#include "app/model/store/znode_text.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

namespace qs::tabs {

namespace {

bool txnMatches(const tree::Txn& txn, const std::string& word) {
    if (tree::isPlaceholder(txn)) return false;

    const auto containsWord = [&word](std::string_view text) { return text.contains(word); };
    // Formatting a time is slow, and only a word with a hyphen or a colon is meant as one.
    const bool canBeTime =
        word.find_first_not_of("0123456789-:.") == std::string::npos && word.find_first_of("-:") != std::string::npos;

    if (containsWord(tree::txnTypeName(txn.body))) return true;
    if (std::ranges::any_of(tree::pathsOf(txn.body), containsWord)) return true;
    if (word.starts_with("0x") && containsWord(toString(txn.session))) return true;
    return canBeTime && containsWord(model::timestampText(txn.timeMs, false).toStdString());
}

QString descriptionOf(const tree::Txn& txn) {
    constexpr std::size_t MaxListedPaths = 5;
    const std::vector<std::string_view> paths = tree::pathsOf(txn.body);
    QString description = model::TxnText::describe(txn.body);
    if (paths.empty() || !tree::pathOf(txn.body).empty()) return description;

    // The description of a transaction without a path of its own, such as a multi, does not name its znodes.
    QStringList listed;
    for (std::size_t i = 0; i < std::min(paths.size(), MaxListedPaths); ++i)
        listed << toQString(paths[i]);
    if (paths.size() > MaxListedPaths) listed << QStringLiteral("\u2026");
    return description + QStringLiteral(": ") + listed.join(u", ");
}

}  // namespace

TxnListModel::TxnListModel(cluster::DirectoryContentsPtr contents, QObject* parent)
    : TableModel({tr("zxid"), tr("Time"), tr("Session"), tr("Transaction")}, parent),
      m_contents(std::move(contents)),
      m_search([this] {
          beginResetModel();
          m_rows = m_search.takeResult();
          endResetModel();
      }) {}

void TxnListModel::setFilter(const QString& text) {
    std::vector<std::string> words;
    for (const QString& word : text.split(u' ', Qt::SkipEmptyParts))
        words.push_back(word.toStdString());

    m_search.submit(!words.empty(), [contents = m_contents, words]() -> Rows {
        if (words.empty()) return std::nullopt;

        const auto& txns = contents->history.txns;
        std::vector<std::size_t> out;
        for (std::size_t i = 0; i < txns.size(); ++i)
            if (std::ranges::all_of(words, [&](const std::string& word) { return txnMatches(*txns[i], word); }))
                out.push_back(i);
        return out;
    });
}

std::size_t TxnListModel::txnIndexAt(int row) const {
    return m_rows ? m_rows->at(static_cast<std::size_t>(row)) : static_cast<std::size_t>(row);
}

int TxnListModel::rowOf(std::size_t txnIndex) const {
    if (!m_rows) return static_cast<int>(txnIndex);

    const auto found = std::ranges::lower_bound(*m_rows, txnIndex);
    return found != m_rows->end() && *found == txnIndex ? static_cast<int>(found - m_rows->begin()) : -1;
}

QVariant TxnListModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || role != Qt::DisplayRole) return {};

    const tree::Txn& txn = *m_contents->history.txns.at(txnIndexAt(index.row()));
    const bool isSnapshot = tree::isPlaceholder(txn);
    switch (static_cast<Column>(index.column())) {
        case ZxidColumn:
            return model::longZxidText(txn.zxid);
        case TimeColumn:
            return isSnapshot ? QString() : model::timestampText(txn.timeMs, false);
        case SessionColumn:
            return txn.session ? toQString(txn.session) : QString();
        case DescriptionColumn:
            return isSnapshot ? tr("The state in snapshot.%1").arg(txn.zxid.value, 0, 16) : descriptionOf(txn);
    }
    return {};
}

}  // namespace qs::tabs

#include "moc_txn_list_model.cpp"
