#include "app/znodes/data_edit.h"

#include <QPromise>
#include <QSignalBlocker>
#include <QThreadPool>
#include <utility>

namespace qs::app {

namespace {

constexpr int LongText = 20'000;  ///< characters from which on a conversion waits for a pause
constexpr int PauseMs = 400;

std::optional<FormatProblem> mistakeIn(const QString& text, DataView view) {
    constexpr qsizetype LongestChecked = 1 << 20;  // no znode holds more
    return text.size() > LongestChecked ? std::nullopt : problemIn(text, view.format);
}

}  // namespace

DataEdit::DataEdit(QWidget* parent) : LongLineEdit(parent) {
    m_pause.setSingleShot(true);
    m_pause.setInterval(PauseMs);
    connect(&m_pause, &QTimer::timeout, this, &DataEdit::convertAside);
    connect(&m_aside, &QFutureWatcherBase::finished, this, [this] {
        if (!m_isAsideValid) return;
        if (!std::exchange(m_isSettled, true)) m_converted = m_aside.result();
        emit changed();
    });
    connect(this, &LongLineEdit::textChanged, this, &DataEdit::onText);
}

DataEdit::Origin DataEdit::originOf(const std::string& bytes, DataView view) {
    return {view, bytes, view.formatted || (view.format == DataFormat::Json && canBeFormatted(bytes))};
}

/// Replaces the text and everything that undo could bring back. A text that stays the same keeps its cursor.
void DataEdit::begin(const QString& text, Origin origin) {
    if (text != this->text()) {
        const QSignalBlocker quiet(this);
        setText(text);
        m_origins.clear();
    }
    m_mark = mark();
    m_origins.insert_or_assign(m_mark, std::move(origin));
    unsettle();
    m_pause.stop();
}

void DataEdit::showBytes(const std::string& bytes, DataView view) {
    const QString text = shownText(bytes, view);
    begin(text, originOf(bytes, view));
    m_converted = {bytes, mistakeIn(text, view)};
    m_isSettled = true;
}

void DataEdit::showDraft(const Draft& draft) {
    begin(draft.text, originOf(draft.from, draft.view));
    settle();
}

void DataEdit::putBytes(const std::string& bytes, DataView view) {
    const QString text = shownText(bytes, view);
    const bool isSame = text == this->text();
    if (!isSame) m_mark = ++m_lastMark;
    m_origins.insert_or_assign(m_mark, originOf(bytes, view));
    unsettle();
    if (isSame) return emit changed();
    replaceText(text, m_mark);
}

void DataEdit::noteSaved(const std::string& bytes) {
    m_origins.insert_or_assign(m_mark, originOf(bytes, view()));
    m_converted.bytes = bytes;
}

void DataEdit::onText() {
    const int now = mark();
    if (now != m_mark && m_origins.contains(now)) m_mark = now;  // by undo or redo
    unsettle();
    if (document()->characterCount() > LongText) {
        m_pause.start();
    } else {
        settle();
    }
    emit changed();
}

void DataEdit::unsettle() {
    m_isSettled = false;
    m_isAsideValid = false;
}

DataEdit::Converted DataEdit::converted(const Draft& draft) {
    return {draft.bytes(), mistakeIn(draft.text, draft.view)};
}

void DataEdit::convertAside() {
    if (m_isSettled) return emit changed();
    const auto promise = std::make_shared<QPromise<Converted>>();
    promise->start();
    m_aside.setFuture(promise->future());
    m_isAsideValid = true;
    QThreadPool::globalInstance()->start([promise, text = draft()] {
        promise->addResult(converted(text));
        promise->finish();
    });
}

void DataEdit::settle() const {
    if (!std::exchange(m_isSettled, true)) m_converted = converted(draft());
}

const std::optional<std::string>& DataEdit::bytes() const {
    settle();
    return m_converted.bytes;
}

const std::optional<FormatProblem>& DataEdit::mistake() const {
    settle();
    return m_converted.mistake;
}

}  // namespace qs::app

#include "moc_data_edit.cpp"
