#include "app/views/znodes/browser/znode_search.h"

#include <QHeaderView>
#include <QTreeView>
#include <algorithm>

#include "app/views/znodes/editor/data_format.h"
#include "app/views/znodes/editor/data_reading.h"

namespace qs::app {

using namespace Qt::StringLiterals;

namespace {

char lower(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool holds(std::string_view bytes, const std::string& lowerNeedle) {
    const auto same = [](char a, char b) { return lower(a) == b; };
    return std::search(bytes.begin(), bytes.end(), lowerNeedle.begin(), lowerNeedle.end(), same) != bytes.end();
}

}  // namespace

void ZnodeSearch::begin(const QString& text, bool inData) {
    clear();
    for (const QString& word : text.simplified().split(u' ')) {
        std::string bytes = word.toStdString();
        std::transform(bytes.begin(), bytes.end(), bytes.begin(), lower);
        m_words.push_back({word, std::move(bytes)});
    }
    m_inData = inData;
    m_state = State::Running;
    emit progressed();
}

void ZnodeSearch::finish(State state) {
    if (!running()) return;
    stop();
    m_state = state;
    report();
}

void ZnodeSearch::clear() {
    stop();
    beginResetModel();
    m_found.clear();
    m_rows = 0;
    endResetModel();
    m_words.clear();
    m_visited = 0;
    m_state = State::None;
    emit progressed();
}

bool ZnodeSearch::matches(const QString& path, std::string_view bytes) const {
    const qsizetype nameSize = path.size() - path.lastIndexOf(u'/') - 1;
    const std::optional<std::string> unpacked = m_inData ? unpackedData(bytes) : std::nullopt;
    const std::string_view data = unpacked ? std::string_view(*unpacked) : bytes;
    bool isHere = false;  // not just a znode above this one
    for (const Word& word : m_words) {
        // A word that is found in this end of the path reaches into the name, or ends with the slash before it.
        const QStringView end = QStringView(path).right(nameSize + word.text.size());
        const bool matches = end.contains(word.text, Qt::CaseInsensitive) || (m_inData && holds(data, word.bytes));
        isHere |= matches;
        if (!matches && !path.contains(word.text, Qt::CaseInsensitive)) return false;
    }
    return isHere;
}

bool ZnodeSearch::look(std::string_view path, const tree::Data& data) {
    if (path == "/") return true;
    ++m_visited;
    const QString words = QString::fromUtf8(path.data(), static_cast<qsizetype>(path.size()));
    if (matches(words, *data)) m_found.push_back({words, previewOf(data)});
    return m_found.size() < MostMatches;
}

void ZnodeSearch::report() {
    if (const auto found = static_cast<int>(m_found.size()); found > m_rows) {
        beginInsertRows({}, m_rows, found - 1);
        m_rows = found;
        endInsertRows();
    }
    emit progressed();
}

QString ZnodeSearch::stateInWords() const {
    if (m_state == State::None) return {};
    if (m_rows == MostMatches) return tr("The first %1; a longer text finds fewer.").arg(m_rows);
    const QString words = running()                   ? tr("%1 found, %2 looked at…")
                          : m_state == State::Stopped ? tr("Stopped: %1 found, %2 looked at.")
                                                      : tr("%1 found, %2 looked at.");
    return words.arg(m_rows).arg(m_visited);
}

QStringList ZnodeSearch::soughtInData() const {
    QStringList out;
    for (const Word& word : m_words)
        if (m_inData) out << word.text;
    return out;
}

int ZnodeSearch::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : m_rows;
}

int ZnodeSearch::columnCount(const QModelIndex&) const {
    return ColumnCount;
}

QVariant ZnodeSearch::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Hit& hit = m_found.at(static_cast<std::size_t>(index.row()));
    if (role == PathRole) return hit.path;
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    return index.column() == Path ? hit.path : hit.preview;
}

QVariant ZnodeSearch::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    return section == Path ? tr("Found") : tr("Data");
}

QTreeView* makeHitList(ZnodeSearch& search, QWidget* parent) {
    auto* list = new QTreeView(parent);
    list->setObjectName(u"znodeResults"_s);
    list->setAccessibleName(ZnodeSearch::tr("Znodes that were found"));
    list->setModel(&search);
    list->setRootIsDecorated(false);
    list->setTextElideMode(Qt::ElideLeft);  // the end of a path tells the hits apart
    list->setUniformRowHeights(true);
    list->header()->resizeSection(ZnodeSearch::Path, 180);
    return list;
}

}  // namespace qs::app

#include "moc_znode_search.cpp"
