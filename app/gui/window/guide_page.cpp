#include "app/gui/window/guide_page.h"

#include <QDesktopServices>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextTable>

#include "app/common/strings/search_index.h"
#include "app/common/strings/search_terms.h"
#include "app/gui/ui/style/fonts.h"
#include "app/gui/ui/style/theme.h"
#include "app/gui/ui/style/tone.h"
#include "app/gui/window/guide_sections.h"

namespace qs::window {

using namespace Qt::StringLiterals;

namespace {

constexpr int GuideMargin = 20;

GuidePage::PictureLoader& pictureLoader() {
    static GuidePage::PictureLoader loader = [](const QString& fileName, QObject*, const auto& onLoaded) {
        onLoaded(QImage(u":/guide/pictures/"_s + fileName));
    };
    return loader;
}

/// Returns a cursor that selects each run of equally formatted text.
QList<QTextCursor> runsOf(const QTextDocument& document) {
    QList<QTextCursor> out;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        for (auto each = block.begin(); !each.atEnd(); ++each) {
            QTextCursor& run = out.emplace_back(block);
            run.setPosition(each.fragment().position());
            run.setPosition(run.position() + each.fragment().length(), QTextCursor::KeepAnchor);
        }
    }
    return out;
}

/// Turns each row of a table into an item of a list, whose cells are below each other.
QString withStackedTables(const QString& markdown) {
    static const QRegularExpression separator(uR"((?<!\\)\|)"_s);
    QStringList out;
    QStringList titles;
    for (const QString& line : markdown.split(u'\n')) {
        if (!line.startsWith(u"| ") && !line.startsWith(u"|-")) {
            titles.clear();
            out << line;
            continue;
        }

        QStringList cells = line.sliced(1).split(separator);
        cells.removeLast();
        if (titles.isEmpty()) {
            titles = cells;
        } else if (!line.startsWith(u"|-")) {
            // Two cells explain each other. More need the titles of their columns.
            for (qsizetype i = 1; i < cells.size() && titles.size() > 2; ++i)
                if (!cells[i].trimmed().isEmpty()) cells[i].prepend(u'*' + titles.value(i).trimmed() + u"*:"_s);
            cells.removeIf([](const QString& cell) { return cell.trimmed().isEmpty(); });
            if (!cells.isEmpty()) cells[0] = u"**%1** "_s.arg(cells[0].remove(u"**"_s).trimmed());
            out << u"- "_s + cells.join(QChar::LineSeparator)
                                 .replace(u"\\|"_s, u"|"_s)
                                 .trimmed()
                                 .replace(u"\u2028 "_s, u"\u2028"_s)
                << QString();
        }
    }
    return out.join(u'\n');
}

void styleTable(QTextTable& table, const Theme& theme) {
    QTextTableFormat format = table.format();
    format.setBorder(0);
    format.setBorderCollapse(true);
    format.setCellPadding(ui::scaled(5));
    format.setCellSpacing(0);
    format.setBottomMargin(ui::scaled(10));
    table.setFormat(format);

    for (int index = 0; index < table.rows() * table.columns(); ++index) {
        QTextTableCell cell = table.cellAt(index / table.columns(), index % table.columns());
        QTextTableCellFormat ruled = cell.format().toTableCellFormat();
        ruled.setBottomBorder(1);
        ruled.setBottomBorderStyle(QTextFrameFormat::BorderStyle_Solid);
        ruled.setBottomBorderBrush(theme.border);
        cell.setFormat(ruled);
    }
}

bool isCode(const QTextBlock& block) {
    return block.isValid() && block.blockFormat().hasProperty(QTextFormat::BlockCodeLanguage);
}

void styleBlock(const QTextBlock& block, const Theme& theme) {
    QTextBlockFormat format = block.blockFormat();
    const bool hasPicture = block.text().contains(QChar::ObjectReplacementCharacter);
    format.setLineHeight(hasPicture || isCode(block) ? 100 : 125, QTextBlockFormat::ProportionalHeight);
    const bool continuesList =
        block.textList() && block.next().textList() && !block.text().contains(QChar::LineSeparator);
    if (!continuesList && !QTextCursor(block).currentTable()) format.setBottomMargin(ui::scaled(10));
    if (format.headingLevel() > 0) {
        format.setTopMargin(ui::scaled(format.headingLevel() == 1 ? 0 : 18));
        format.setBottomMargin(ui::scaled(6));
    }
    if (isCode(block)) {
        // The indentation tells a wrapped line from a new one.
        format.setNonBreakableLines(false);
        format.setLeftMargin(ui::scaled(24));
        format.setTextIndent(-ui::scaled(24));
        format.setBackground(theme.background);
        format.setTopMargin(0);
        format.setBottomMargin(isCode(block.next()) ? 0 : ui::scaled(10));
    }
    QTextCursor(block).setBlockFormat(format);
}

/// Returns the block of the section that has the text `passage`, or `heading` if there is none.
QTextBlock findPassage(const QTextBlock& heading, const QString& passage) {
    const QString wanted = lettersOf(passage);
    if (wanted.isEmpty()) return heading;

    for (QTextBlock block = heading.next(); block.isValid() && block.blockFormat().headingLevel() == 0;
         block = block.next()) {
        // A stacked row has a line for each cell.
        if (lettersOf(block.text().section(QChar::LineSeparator, 0, 0)) == wanted) return block;
    }
    return heading;
}

}  // namespace

GuidePage::GuidePage() {
    setObjectName(u"guidePage"_s);
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);     // The width of the pictures must not depend on their height.
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);  // Everything wraps, but a line may reach into the margin.
    document()->setDocumentMargin(GuideMargin);

    connect(this, &QTextBrowser::anchorClicked, this, &GuidePage::openLink);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_anchor.clear(); });
    // A long page is laid out in parts, and cannot be scrolled beyond the last one.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &GuidePage::scrollToAnchor, Qt::QueuedConnection);
    connect(this, &QTextBrowser::sourceChanged, this, [this] {
        m_anchor.clear();
        applyStyle();
    });
}

void GuidePage::setPictureLoader(PictureLoader loader) {
    pictureLoader() = std::move(loader);
}

void GuidePage::openLink(const QUrl& link) {
    openPassage(link, {});
}

void GuidePage::openPassage(const QUrl& link, const QString& passage) {
    const QUrl page = source().resolved(link);
    if (page.scheme() != u"qrc"_s) return void(QDesktopServices::openUrl(page));

    setSource(page.adjusted(QUrl::RemoveFragment));
    m_anchor = page.fragment(QUrl::FullyDecoded);
    m_passage = passage;
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(0);
    scrollToAnchor();
}

void GuidePage::markWords(const QString& question) {
    static const QRegularExpression word(uR"([A-Za-z0-9]+|(?=(\p{Han}{2})))"_s);
    const QStringList wanted = searchTermsOf(question);
    QTextCharFormat marked;
    marked.setBackground(ui::colorsOf(ui::Tone::Warning, ui::themeOf(palette())).fill);

    QList<QTextEdit::ExtraSelection> marks;
    for (const QRegularExpressionMatch& match :
         word.globalMatch(wanted.isEmpty() ? QString() : document()->toRawText())) {
        const int group = match.lastCapturedIndex();
        if (!wanted.contains(searchTermsOf(match.captured(group)).value(0))) continue;

        QTextCursor cursor(document());
        cursor.setPosition(static_cast<int>(match.capturedStart(group)));
        cursor.setPosition(static_cast<int>(match.capturedEnd(group)), QTextCursor::KeepAnchor);
        marks.append({cursor, marked});
    }
    setExtraSelections(marks);
}

void GuidePage::scrollToAnchor() {
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() == 0 || anchorOf(block.text()) != m_anchor) continue;

        const QTextCursor passage(findPassage(block, m_passage));
        if (textCursor().position() < block.position()) setTextCursor(passage);

        // A passage that would not be in the upper half replaces the heading at the top.
        int top = cursorRect(QTextCursor(block)).top() - GuideMargin;
        const int passageTop = cursorRect(passage).top();
        if (passageTop - top > viewport()->height() / 2) top = passageTop - 3 * GuideMargin;
        verticalScrollBar()->setValue(verticalScrollBar()->value() + top);
        return;
    }
}

/// Applies what Markdown cannot express.
void GuidePage::applyStyle() {
    const Theme theme = ui::themeOf(palette());
    QTextCursor edit(document());
    edit.beginEditBlock();
    document()->setDefaultFont(ui::uiFont(ui::FontSize::Body));

    for (QTextFrame* frame : document()->rootFrame()->childFrames())
        if (auto* table = qobject_cast<QTextTable*>(frame)) styleTable(*table, theme);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next())
        styleBlock(block, theme);

    for (QTextCursor& run : runsOf(*document())) {
        QTextCharFormat format = run.charFormat();
        const int level = run.blockFormat().headingLevel();
        if (level > 0) {
            format.clearProperty(QTextFormat::FontSizeAdjustment);
            format.setFont(ui::boldFont(level == 1 ? ui::FontSize::Heading : ui::FontSize::Caption));
        } else if (isCode(run.block()) || format.fontFixedPitch()) {
            format.clearProperty(QTextFormat::FontPointSize);
            format.setFont(ui::monospaceFont(ui::uiFont(ui::FontSize::Small)));
            format.setFontFixedPitch(true);
            const bool isCommand = isCode(run.block()) && run.block().text().startsWith(u"$ ");
            if (isCommand || run.charFormat().fontWeight() == QFont::Bold) format.setFontWeight(QFont::Bold);
        }
        if (run.currentTable())
            format.setProperty(QTextFormat::FontPixelSize, ui::uiFont(ui::FontSize::Small).pixelSize());
        if (format.isAnchor()) format.setForeground(theme.accent);
        run.setCharFormat(format);
    }
    edit.endEditBlock();
    fitPictures();
}

/// A picture is blank until showPicture() replaces it.
QVariant GuidePage::loadResource(int type, const QUrl& name) {
    if (type != QTextDocument::ImageResource) {
        QString markdown = QString::fromUtf8(QTextBrowser::loadResource(type, name).toByteArray());
        markdown.replace(u"```\n\n```"_s, u"```\n\n\u200b\n\n```"_s);  // Qt would merge two blocks of code.

        m_stacksTables = isNarrow();
        return m_stacksTables ? withStackedTables(markdown) : markdown;
    }

    QImage blank(1, 1, QImage::Format_ARGB32);
    blank.fill(Qt::transparent);
    return blank;
}

bool GuidePage::isNarrow() const {
    constexpr int MinWidthForTables = 560;
    return width() < ui::scaled(MinWidthForTables);
}

void GuidePage::fitToWidth() {
    if (m_stacksTables == isNarrow()) return fitPictures();

    const QString anchor = m_anchor;
    reload();
    m_anchor = anchor;
    scrollToAnchor();
}

void GuidePage::fitPictures() {
    for (const QTextCursor& run : runsOf(*document())) {
        const QString name = run.charFormat().toImageFormat().name();
        if (!name.isEmpty())
            pictureLoader()(name.section(u'/', -1), this, std::bind_front(&GuidePage::showPicture, this, name));
    }
    scrollToAnchor();
}

/// The document itself would scale a picture without smoothing it.
void GuidePage::showPicture(const QString& name, const QImage& picture) {
    const int width = std::clamp(viewport()->width() - 2 * GuideMargin, 1, std::max(1, picture.width()));
    QImage fitted = picture.scaledToWidth(qRound(width * devicePixelRatio()), Qt::SmoothTransformation);
    fitted.setDevicePixelRatio(devicePixelRatio());

    document()->addResource(QTextDocument::ImageResource, document()->baseUrl().resolved(name), fitted);
    document()->markContentsDirty(0, document()->characterCount());
    scrollToAnchor();
}

void GuidePage::resizeEvent(QResizeEvent* event) {
    constexpr int ResizeDelayMs = 50;
    QTextBrowser::resizeEvent(event);
    m_resizeTimer.startIfIdle(ResizeDelayMs);
}

void GuidePage::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) applyStyle();
}

}  // namespace qs::window
