#include "app/views/znodes/editor/znode_data_edit.h"

#include <QSignalBlocker>
#include <utility>

#include "app/common/async.h"

namespace qs::views {

namespace {

constexpr int DebounceMs = 400;

std::optional<SyntaxError> syntaxErrorIn(const QString& text, const DataDisplayOptions& view) {
    // Longer text is not validated. No znode's data is this long, even when shown as hex.
    constexpr qsizetype MaxValidatedLength = 4 << 20;
    if (text.size() > MaxValidatedLength) return std::nullopt;
    const auto encodingError = findEncodingError(text, view.encoding);
    return encodingError ? encodingError : findSyntaxError(text, view.format);
}

}  // namespace

ZnodeDataEdit::ZnodeDataEdit(QWidget* parent) : ui::LongLineEdit(parent) {
    connect(&m_asyncConversion, &QFutureWatcherBase::finished, this, [this] {
        if (!m_isAsyncConversionCurrent) return;
        auto [conversion, checks] = m_asyncConversion.result();
        if (!std::exchange(m_isConverted, true)) m_conversion = std::move(conversion);
        m_validation = std::move(checks);
        emit validated();
    });
    connect(this, &ui::LongLineEdit::textChanged, this, &ZnodeDataEdit::onTextChanged);
}

ZnodeDataEdit::Origin ZnodeDataEdit::originOf(const std::string& bytes, const DataDisplayOptions& view) {
    return {view, bytes,
            view.isPrettyPrinted || (view.format == DataFormat::Json &&
                                     isSingleLineJson(decodeText(bytes, view.encoding).value_or(std::string())))};
}

/// Replaces the text and clears the undo history. If the text is unchanged, the cursor is preserved.
void ZnodeDataEdit::resetText(const QString& text, Origin origin) {
    if (text != (m_isConverted ? m_conversion.text : this->text())) {
        const QSignalBlocker quiet(this);
        setText(text);
        m_origins.clear();
    }
    m_tag = tag();
    m_origins.insert_or_assign(m_tag, std::move(origin));
}

/// Records that the editor contains `text`, which represents `bytes`.
void ZnodeDataEdit::setConverted(const QString& text, const std::optional<std::string>& bytes) {
    invalidate();
    m_conversion = {text, bytes};
    m_isConverted = true;
    scheduleConversion(0);
}

void ZnodeDataEdit::showBytes(const std::string& bytes, const DataDisplayOptions& view) {
    const QString text = toDisplayText(bytes, view);
    resetText(text, originOf(bytes, view));
    setConverted(text, bytes);
}

void ZnodeDataEdit::showDraft(const DataDraft& draft) {
    resetText(draft.text, originOf(draft.originalBytes, draft.displayOptions));
    setConverted(draft.text, draft.bytes);
}

void ZnodeDataEdit::editBytes(const std::string& bytes, const DataDisplayOptions& view) {
    const QString text = toDisplayText(bytes, view);
    if (text != (m_isConverted ? m_conversion.text : this->text())) {
        const QSignalBlocker quiet(this);
        m_tag = ++m_lastTag;
        replaceText(text, m_tag);
    }
    m_origins.insert_or_assign(m_tag, originOf(bytes, view));
    setConverted(text, bytes);
    emit changed();
}

DataDraft ZnodeDataEdit::draft() const {
    convertTextToBytes();
    return {m_conversion.text, displayOptions(), origin().bytes, m_conversion.bytes};
}

void ZnodeDataEdit::markSaved(const std::string& bytes) {
    m_origins.insert_or_assign(m_tag, originOf(bytes, displayOptions()));
    m_conversion.bytes = bytes;
}

void ZnodeDataEdit::onTextChanged() {
    const int now = tag();
    // An undo or redo has restored a text with a different tag.
    if (now != m_tag && m_origins.contains(now)) m_tag = now;
    invalidate();
    scheduleConversion(DebounceMs);
    emit changed();
}

void ZnodeDataEdit::invalidate() {
    m_isConverted = false;
    m_validation.reset();
    m_isAsyncConversionCurrent = false;
}

ZnodeDataEdit::Validation ZnodeDataEdit::validateText(const QString& text, const DataDisplayOptions& view) {
    const auto syntaxError = syntaxErrorIn(text, view);
    return {syntaxError, view.format == DataFormat::Xml && !syntaxError ? formattedXml(text) : QString()};
}

void ZnodeDataEdit::scheduleConversion(int delayMs) {
    if (document()->characterCount() > LargeTextMinLength) return m_debounceTimer.start(delayMs);
    m_debounceTimer.stop();
    convertTextToBytes();
    m_validation = validateText(m_conversion.text, displayOptions());
}

void ZnodeDataEdit::convertAsync() {
    m_isAsyncConversionCurrent = true;
    m_asyncConversion.setFuture(
        runAsync([isConverted = m_isConverted, text = m_isConverted ? m_conversion.text : text(), from = origin()] {
            const auto bytes = isConverted ? std::nullopt : fromDisplayText(text, from.displayOptions, from.bytes);
            return std::pair(Conversion{text, bytes}, validateText(text, from.displayOptions));
        }));
}

void ZnodeDataEdit::convertTextToBytes() const {
    if (std::exchange(m_isConverted, true)) return;
    m_conversion.text = text();
    m_conversion.bytes = fromDisplayText(m_conversion.text, displayOptions(), origin().bytes);
}

const std::optional<std::string>& ZnodeDataEdit::bytes() const {
    convertTextToBytes();
    return m_conversion.bytes;
}

std::optional<SyntaxError> ZnodeDataEdit::syntaxError() const {
    convertTextToBytes();
    if (displayOptions().format == DataFormat::Hex && m_conversion.bytes) return std::nullopt;
    return m_validation ? m_validation->syntaxError : syntaxErrorIn(m_conversion.text, displayOptions());
}

}  // namespace qs::views

#include "moc_znode_data_edit.cpp"
