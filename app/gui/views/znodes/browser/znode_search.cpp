#include "app/gui/views/znodes/browser/znode_search.h"

#include <algorithm>
#include <utility>

#include "app/common/strings/plain_text.h"
#include "app/common/strings/to_qstring.h"
#include "app/gui/views/znodes/editor/data_format.h"

namespace qs::views {

namespace {

char lower(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool containsIgnoringCase(std::string_view bytes, const std::string& lowerNeedle) {
    const auto same = [](char a, char b) { return lower(a) == b; };
    return std::search(bytes.begin(), bytes.end(), lowerNeedle.begin(), lowerNeedle.end(), same) != bytes.end();
}

}  // namespace

ZnodeSearch::ZnodeSearch(ZnodeSource& source, QObject* parent)
    : ui::TableModel({tr("Path"), tr("Data")}, parent), m_source(source) {}

void ZnodeSearch::start(const std::string& root, const QString& text, bool inData) {
    clear();
    for (const QString& word : text.simplified().split(u' ')) {
        std::string bytes = word.toStdString();
        std::ranges::transform(bytes, bytes.begin(), lower);
        m_words.push_back({word, std::move(bytes)});
    }

    m_inData = inData;
    m_state = State::Running;
    m_walk = m_source.startWalk(root, inData, this);
    connect(m_walk, &model::ZnodeWalk::znodeVisited, this, &ZnodeSearch::visit);
    connect(m_walk, &model::ZnodeWalk::progressChanged, this, &ZnodeSearch::report);
    connect(m_walk, &model::ZnodeWalk::finished, this, [this](const QString& problem) {
        m_problem = problem;
        finish(problem.isEmpty() ? State::Done : State::Stopped);
    });
    emit searchProgressed();
}

void ZnodeSearch::finish(State state) {
    if (!isRunning()) return;

    stopWalk();
    m_state = state;
    report();
}

void ZnodeSearch::stopWalk() {
    if (!m_walk) return;
    m_skipped = m_walk->skippedCount();
    m_walk->stop();
    std::exchange(m_walk, nullptr)->deleteLater();
}

void ZnodeSearch::clear() {
    stopWalk();
    beginResetModel();
    m_found.clear();
    m_rows = 0;
    endResetModel();

    m_words.clear();
    m_visited = 0;
    m_skipped = 0;
    m_problem.clear();
    m_state = State::None;
    emit searchProgressed();
}

bool ZnodeSearch::matches(const QString& path, std::string_view bytes) const {
    const qsizetype nameSize = path.size() - path.lastIndexOf(u'/') - 1;
    const QString decodedName = path.contains(u'%') ? percentDecoded(path.right(nameSize)) : QString();

    bool matchesThisZnode = false;  // True if a term matches this znode and not just an ancestor.
    for (const Word& word : m_words) {
        // Search only the end of the path, so that any match overlaps the znode's own name or ends at the slash before
        // the name.
        const QStringView end = QStringView(path).right(nameSize + word.text.size());
        const bool matches = end.contains(word.text, Qt::CaseInsensitive) ||
                             decodedName.contains(word.text, Qt::CaseInsensitive) ||
                             (m_inData && containsIgnoringCase(bytes, word.bytes));
        matchesThisZnode |= matches;
        if (!matches && !path.contains(word.text, Qt::CaseInsensitive)) return false;
    }
    return matchesThisZnode;
}

void ZnodeSearch::visit(const std::string& path, const tree::Znode& znode) {
    if (path == "/") return;

    ++m_visited;
    const QString text = toQString(path);
    if (matches(text, *znode.data)) m_found.push_back({text, dataPreviewText(znode.data)});
    if (m_found.size() == MaxMatches) finish(State::Done);
}

void ZnodeSearch::report() {
    if (const auto found = static_cast<int>(m_found.size()); found > m_rows) {
        beginInsertRows({}, m_rows, found - 1);
        m_rows = found;
        endInsertRows();
    }
    emit searchProgressed();
}

QString ZnodeSearch::statusText() const {
    if (m_state == State::None) return {};

    QString counts = m_state == State::Stopped ? tr("Stopped: %1 found, %2 searched.") : tr("%1 found, %2 searched.");
    if (isRunning()) counts = tr("%1 found, %2 searched...");
    QStringList sentences{m_rows == MaxMatches ? tr("Showing the first %1 matches. Refine your search.").arg(m_rows)
                                               : counts.arg(m_rows).arg(m_visited)};

    if (m_skipped > 0) sentences << tr("%1 skipped (access denied).").arg(m_skipped);
    if (!m_problem.isEmpty()) sentences << m_problem;
    return joinSentences(sentences);
}

QStringList ZnodeSearch::dataSearchTerms() const {
    return m_inData ? toStringList(m_words, &Word::text) : QStringList();
}

QVariant ZnodeSearch::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Hit& hit = m_found.at(static_cast<std::size_t>(index.row()));
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    return index.column() == Path ? hit.path : hit.preview;
}

}  // namespace qs::views

#include "moc_znode_search.cpp"
