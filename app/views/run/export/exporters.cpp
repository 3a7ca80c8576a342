#include "app/views/run/export/exporters.h"

#include <QBuffer>
#include <QFile>
#include <QFileInfo>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QSvgGenerator>
#include <array>

#include "app/common/plain_error.h"
#include "app/model/store/text.h"
#include "app/ui/style/fonts.h"
#include "app/views/playback/history_player.h"
#include "app/views/run/export/gif_encoder.h"
#include "app/views/run/export/sequence_excerpt.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(ExportText)
};

constexpr std::array Extensions{"png", "svg", "pdf", "mmd", "gif", "html"};  ///< In the order of ExportFormat.
constexpr int SlidePixelWidth = 1920;
constexpr int DotsPerInch = 96;

using PagePainter = std::function<void(QPainter&, int page)>;

/// Returns UTF-8 text without the control characters and noncharacters that XML forbids, but znode data can contain.
QByteArray wellFormed(const QByteArray& text) {
    static const QRegularExpression forbidden(uR"([\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\x{fffe}\x{ffff}])"_s);
    return QString::fromUtf8(text).replace(forbidden, u"\ufffd"_s).toUtf8();
}

QImage paintImage(QSize size, int pixelWidth, const PagePainter& paint) {
    const qreal ratio = static_cast<qreal>(pixelWidth) / size.width();
    QImage out(size * ratio, QImage::Format_RGB32);
    out.fill(Qt::white);
    QPainter p(&out);
    p.scale(ratio, ratio);
    paint(p, 0);
    return out;
}

/// Returns a PNG, SVG or PDF file. Only a PDF file can have more than one page.
QByteArray paintDocument(const ExportRequest& request, QSize size, int pageCount, const PagePainter& paint) {
    QBuffer out;
    out.open(QIODevice::WriteOnly);
    if (request.format == ExportFormat::Png) {
        paintImage(size, SlidePixelWidth, paint).save(&out, "PNG");
    } else if (request.format == ExportFormat::Svg) {
        QSvgGenerator svg;
        svg.setOutputDevice(&out);
        svg.setResolution(DotsPerInch);
        svg.setSize(size);
        svg.setViewBox(QRect(QPoint(), size));
        svg.setTitle(u"Quorumscope"_s);  // Qt 6.4 does not escape the title, so it must not be external text.
        svg.setDescription(u" "_s);
        QPainter p(&svg);
        paint(p, 0);
        p.end();
        // A viewer does not have the bundled font. Arial is slightly narrower than Inter, so the text still fits.
        return wellFormed(out.data()).replace("=\"" + ui::InterfaceFontFamily.toUtf8(), "=\"Inter, Arial, sans-serif");
    } else {
        constexpr QSizeF SlidePoints(960, 540);
        QPdfWriter pdf(&out);
        pdf.setTitle(request.title);
        pdf.setResolution(DotsPerInch);
        pdf.setPageSize(QPageSize(SlidePoints, QPageSize::Point, {}, QPageSize::ExactMatch));
        pdf.setPageMargins({});
        QPainter p(&pdf);
        const qreal ratio = static_cast<qreal>(pdf.width()) / size.width();
        p.scale(ratio, ratio);
        for (int page = 0; page < pageCount; ++page) {
            if (page > 0) pdf.newPage();
            paint(p, page);
        }
    }
    return out.data();
}

class ViewExporter : public Exporter {
public:
    ViewExporter(Slide& slide, ExportRequest request) : m_slide(slide), m_request(std::move(request)) {}

    Result<QByteArray> next() override {
        m_isDone = true;
        return paintDocument(m_request, m_slide.size(), 1, [this](QPainter& p, int) { m_slide.paint(p); });
    }

private:
    Slide& m_slide;
    const ExportRequest m_request;
};

class SequenceExporter : public Exporter {
public:
    SequenceExporter(const model::ViewContext& context, const ExportRequest& request)
        : m_request(request), m_excerpt(context, request.from, request.to) {}

    Result<QByteArray> next() override {
        if (!m_excerpt.readMore()) return QByteArray();
        const std::size_t maxRows = m_request.format == ExportFormat::Png ? 300 : 2000;
        if (m_excerpt.rowCount() == 0) return plainError(ExportText::tr("nothing happens in this span"));
        if (m_excerpt.rowCount() > maxRows)
            return plainError(
                ExportText::tr("the diagram would have %1 rows, but this format allows %2; select a shorter span")
                    .arg(m_excerpt.rowCount())
                    .arg(maxRows));
        m_isDone = true;
        if (m_request.format == ExportFormat::Mermaid) return wellFormed(m_excerpt.toMermaid().toUtf8());
        QSize size = m_excerpt.size();
        if (m_request.format == ExportFormat::Pdf) size.setHeight(size.width() * 9 / 16);
        return paintDocument(m_request, size, m_excerpt.pageCount(size),
                             [&](QPainter& p, int page) { m_excerpt.paint(p, size, page); });
    }

private:
    const ExportRequest m_request;
    SequenceExcerpt m_excerpt;
};

/// The base of the exporters that move the cursor through the span.
class SpanExporter : public Exporter {
protected:
    SpanExporter(const model::ViewContext& context, Slide& slide, const ExportRequest& request)
        : m_index(context.run.index),
          m_state(context.run.viewState),
          m_slide(slide),
          m_request(request),
          m_start(fixedCursorAt(m_index, std::max(request.from - VirtualTime{1}, VirtualTime()))),
          m_firstSeq(m_index.records().lastSeqAt(m_start.time)),
          m_lastSeq(m_index.records().lastSeqAt(request.to)) {
        m_state.setCursor(m_start);
    }

    void updateProgress() {
        const std::uint64_t seq = std::clamp(m_index.shownState().seq(), m_firstSeq, m_lastSeq);
        m_percentDone = static_cast<int>(100 * (seq - m_firstSeq) / (m_lastSeq - m_firstSeq + 1));
    }

    const model::TraceIndex& m_index;
    model::ViewState& m_state;
    Slide& m_slide;
    const ExportRequest m_request;
    const Cursor m_start;  ///< Just before the span, so that the first frame shows the state that its events change.
    const std::uint64_t m_firstSeq;
    const std::uint64_t m_lastSeq;
};

/// Plays the span in slow motion, as the window does, and lingers on each new caption.
class AnimationExporter : public SpanExporter {
public:
    AnimationExporter(const model::ViewContext& context, Slide& slide, const ExportRequest& request)
        : SpanExporter(context, slide, request),
          m_player(m_index, m_state, m_slowMotion, nullptr),
          m_gif(slide.size()) {}

    Result<QByteArray> next() override {
        constexpr int FrameMs = 80;
        constexpr int CaptionMs = 1000;
        constexpr int LastFrameMs = 3000;
        constexpr int MaxMinutes = 10;
        const QString title = m_slide.caption().title;
        int durationMs = FrameMs;
        if (m_isAtEnd) {
            durationMs = LastFrameMs;
        } else if (title != m_title) {
            m_title = title;
            durationMs = CaptionMs;
        }

        m_gif.addFrame(
            paintImage(m_slide.size(), m_slide.size().width(), [this](QPainter& p, int) { m_slide.paint(p); }),
            durationMs);
        m_totalMs += durationMs;
        if (m_totalMs > MaxMinutes * 60'000)
            return plainError(
                ExportText::tr("the animation would last more than %1 minutes; select a shorter span").arg(MaxMinutes));
        m_isDone = m_isAtEnd;
        if (m_isDone && !m_gif.finish()) return plainError(ExportText::tr("the animation could not be encoded"));
        if (!m_isDone) advance(FrameMs);
        return QByteArray::fromStdString(m_gif.takeBytes());
    }

private:
    void advance(int wallMs) {
        // The player stops at every event, so short steps keep it from falling behind.
        constexpr int StepMs = 10;
        for (int ms = 0; ms < wallMs && !m_isAtEnd; ms += StepMs) {
            m_player.advance(StepMs * qint64{1000});
            m_isAtEnd = m_index.isLive() || m_index.now() >= m_request.to;
        }
        if (m_isAtEnd) m_state.setCursor(fixedCursorAt(m_index, m_request.to));
        updateProgress();
    }

    model::LiveStatus m_slowMotion;  ///< Has the default speed, whatever the user has selected.
    HistoryPlayer m_player;
    GifEncoder m_gif;
    QString m_title;  ///< The title of the caption in the previous frame.
    int m_totalMs = 0;
    bool m_isAtEnd = false;
};

/// Writes one step per caption into resources/export/steps.html.
class WebPageExporter : public SpanExporter {
public:
    WebPageExporter(const model::ViewContext& context, Slide& slide, const ExportRequest& request)
        : SpanExporter(context, slide, request), m_theme(context.live.appearance().theme) {
        if (!request.stops.empty()) enterNextStop();
    }

    Result<QByteArray> next() override {
        constexpr int MaxSteps = 500;
        if (++m_stepCount > MaxSteps)
            return plainError(
                ExportText::tr("the page would have more than %1 steps; select a shorter span").arg(MaxSteps));
        QByteArray out = wellFormed((m_stepCount == 1 ? templatePart(0) : QByteArray()) + figure());
        const std::uint64_t seq = m_index.shownState().seq();
        std::optional<Cursor> cursor = m_index.captions().nextCaptionCursor(seq);
        if (!cursor || cursor->recordSeq <= seq || cursor->recordSeq > m_lastSeq)
            cursor = seq < m_lastSeq ? std::optional(fixedCursorAt(m_index, m_request.to)) : std::nullopt;
        const std::vector<PageStop>& stops = m_request.stops;
        m_isDone = stops.empty() ? !cursor : m_nextStop == stops.size();
        if (m_isDone) return out + templatePart(1);
        m_stopHtml.clear();
        const bool hasCaptionFirst =
            cursor &&
            (stops.empty() || (cursor->recordSeq != 0 && cursor->recordSeq <= stops[m_nextStop].cursor.recordSeq));
        if (hasCaptionFirst) {
            m_state.setAwaitingPrediction(false);
            m_state.setCursor(cursor);
        } else {
            enterNextStop();
        }
        updateProgress();
        return out;
    }

private:
    void enterNextStop() {
        const PageStop& stop = m_request.stops[m_nextStop++];
        if (stop.prepare) stop.prepare();
        m_stopHtml = stop.html;
        m_state.setAwaitingPrediction(stop.isQuestion);
        m_state.setCursor(stop.cursor);
    }

    /// Returns the part of the page before the steps (0) or after them (1).
    QByteArray templatePart(qsizetype part) const {
        QFile file(u":/export/steps.html"_s);
        const QString page = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        return page
            .arg(QLocale().bcp47Name(), m_request.title.toHtmlEscaped(), m_theme.surface.name(), m_theme.text.name(),
                 m_theme.isDark() ? u"dark"_s : u"light"_s, ExportText::tr("Previous"), ExportText::tr("Next"),
                 ExportText::tr("Step"), ExportText::tr("Use the arrow keys to step through the run."))
            .split(u"<!-- steps -->\n"_s)
            .value(part)
            .toUtf8();
    }

    QByteArray figure() {
        const ui::CaptionContent caption = m_slide.caption();
        const QByteArray png =
            paintDocument({}, m_slide.size(false), 1, [this](QPainter& p, int) { m_slide.paint(p, false); });
        const QString text = u"<time>%1</time> <b>%2</b> %3<p class=\"note\">%4</p>"_s.arg(
            model::timeText(m_index.now(), m_index.extent().startUnixMs), caption.title.toHtmlEscaped(),
            caption.description.toHtmlEscaped(), caption.explanation.toHtmlEscaped());
        return u"<figure><img alt=\"\" src=\"data:image/png;base64,%1\"><figcaption>%2</figcaption></figure>\n"_s
            .arg(QString::fromLatin1(png.toBase64()), m_stopHtml.isEmpty() ? text : m_stopHtml)
            .toUtf8();
    }

    const Theme m_theme;
    int m_stepCount = 0;
    std::size_t m_nextStop = 0;
    QString m_stopHtml;  ///< Empty unless the cursor is at a stop.
};

}  // namespace

QString extensionOf(ExportFormat format) {
    return QString::fromLatin1(Extensions.at(static_cast<std::size_t>(format)));
}

std::optional<ExportFormat> exportFormatOf(const QString& file) {
    const auto found = std::ranges::find(Extensions, QFileInfo(file).suffix().toLower().toStdString(),
                                         [](const char* each) { return std::string(each); });
    if (found == Extensions.end()) return std::nullopt;
    return static_cast<ExportFormat>(found - Extensions.begin());
}

QByteArray exportPicture(QWidget& slide, ExportFormat format) {
    showOffScreen(slide);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    return paintDocument({.format = format, .title = slide.windowTitle()}, slide.size(), 1,
                         [&slide](QPainter& p, int) { slide.render(&p); });
}

Cursor fixedCursorAt(const model::TraceIndex& index, VirtualTime time) {
    const VirtualTime end = index.liveState().now();
    if (time < end) return {time};
    const std::uint64_t seq = index.records().lastSeq();
    return index.records().at(seq).at == end ? Cursor{end, seq} : Cursor{end - VirtualTime{1}};
}

std::unique_ptr<Exporter> makeExporter(const model::ViewContext& context, Slide& slide, const ExportRequest& request) {
    if (request.format == ExportFormat::Gif) return std::make_unique<AnimationExporter>(context, slide, request);
    if (request.format == ExportFormat::Html) return std::make_unique<WebPageExporter>(context, slide, request);
    if (request.format == ExportFormat::Mermaid || request.isSequenceDiagram)
        return std::make_unique<SequenceExporter>(context, request);
    return std::make_unique<ViewExporter>(slide, request);
}

}  // namespace qs::views
