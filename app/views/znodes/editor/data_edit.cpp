#include "app/views/znodes/editor/data_edit.h"

#include <QSignalBlocker>
#include <utility>

#include "app/views/znodes/editor/aside.h"

namespace qs::app {

namespace {

constexpr int PauseMs = 400;

std::optional<FormatProblem> mistakeIn(const QString& text, DataView view) {
    constexpr qsizetype MaxValidatedLength = 4 << 20;  // no znode holds more, even as hex
    return text.size() > MaxValidatedLength ? std::nullopt : problemIn(text, view.format);
}

}  // namespace

DataEdit::DataEdit(QWidget* parent) : LongLineEdit(parent) {
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &DataEdit::convertAside);
    connect(&m_aside, &QFutureWatcherBase::finished, this, [this] {
        if (!m_isAsideValid) return;
        auto [settled, checks] = m_aside.result();
        if (!std::exchange(m_isSettled, true)) m_settled = std::move(settled);
        m_checked = std::move(checks);
        emit checked();
    });
    connect(this, &LongLineEdit::textChanged, this, &DataEdit::onText);
}

DataEdit::Origin DataEdit::originOf(const std::string& bytes, DataView view) {
    return {view, bytes, view.formatted || (view.format == DataFormat::Json && canBeFormatted(bytes))};
}

/// Replaces the text and everything that undo could bring back. A text that stays the same keeps its cursor.
void DataEdit::begin(const QString& text, Origin origin) {
    if (text != (m_isSettled ? m_settled.text : this->text())) {
        const QSignalBlocker quiet(this);
        setText(text);
        m_origins.clear();
    }
    m_mark = mark();
    m_origins.insert_or_assign(m_mark, std::move(origin));
}

/// Notes that the editor holds `text`, which stands for `bytes`.
void DataEdit::take(const QString& text, const std::optional<std::string>& bytes) {
    unsettle();
    m_settled = {text, bytes};
    m_isSettled = true;
    convertSoon(0);
}

void DataEdit::showBytes(const std::string& bytes, DataView view) {
    const QString text = shownText(bytes, view);
    begin(text, originOf(bytes, view));
    take(text, bytes);
}

void DataEdit::showDraft(const DataDraft& draft) {
    begin(draft.text, originOf(draft.from, draft.view));
    take(draft.text, draft.bytes);
}

void DataEdit::putBytes(const std::string& bytes, DataView view) {
    const QString text = shownText(bytes, view);
    if (text != (m_isSettled ? m_settled.text : this->text())) {
        const QSignalBlocker quiet(this);
        m_mark = ++m_lastMark;
        replaceText(text, m_mark);
    }
    m_origins.insert_or_assign(m_mark, originOf(bytes, view));
    take(text, bytes);
    emit changed();
}

DataDraft DataEdit::draft() const {
    settle();
    return {m_settled.text, view(), origin().bytes, m_settled.bytes};
}

void DataEdit::noteSaved(const std::string& bytes) {
    m_origins.insert_or_assign(m_mark, originOf(bytes, view()));
    m_settled.bytes = bytes;
}

void DataEdit::onText() {
    const int now = mark();
    if (now != m_mark && m_origins.contains(now)) m_mark = now;  // by undo or redo
    unsettle();
    convertSoon(PauseMs);
    emit changed();
}

void DataEdit::unsettle() {
    m_isSettled = false;
    m_checked.reset();
    m_isAsideValid = false;
}

DataEdit::Checked DataEdit::validateText(const QString& text, DataView view) {
    const auto mistake = mistakeIn(text, view);
    return {mistake, view.format == DataFormat::Xml && !mistake ? formattedXml(text) : QString()};
}

void DataEdit::convertSoon(int pauseMs) {
    if (document()->characterCount() > Long) return m_pause.start(pauseMs);
    m_pause.stop();
    settle();
    m_checked = validateText(m_settled.text, view());
}

void DataEdit::convertAside() {
    m_isAsideValid = true;
    m_aside.setFuture(
        runAside([isSettled = m_isSettled, text = m_isSettled ? m_settled.text : text(), from = origin()] {
            const auto bytes = isSettled ? std::nullopt : bytesOfText(text, from.view, from.bytes);
            return std::pair(Settled{text, bytes}, validateText(text, from.view));
        }));
}

void DataEdit::settle() const {
    if (std::exchange(m_isSettled, true)) return;
    m_settled.text = text();
    m_settled.bytes = bytesOfText(m_settled.text, view(), origin().bytes);
}

const std::optional<std::string>& DataEdit::bytes() const {
    settle();
    return m_settled.bytes;
}

std::optional<FormatProblem> DataEdit::mistake() const {
    settle();
    if (view().format == DataFormat::Hex && m_settled.bytes) return std::nullopt;
    return m_checked ? m_checked->mistake : mistakeIn(m_settled.text, view());
}

}  // namespace qs::app

#include "moc_data_edit.cpp"
