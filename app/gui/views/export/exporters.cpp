#include "app/gui/views/export/exporters.h"

#include <QBuffer>
#include <QFileInfo>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QSvgGenerator>
#include <functional>

#include "app/common/strings/plain_error.h"
#include "app/gui/ui/style/fonts.h"

namespace qs::views {

using namespace Qt::StringLiterals;

namespace {

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(ExportText)
};

constexpr std::array<QStringView, 4> Extensions{u"png", u"svg", u"pdf", u"mmd"};  ///< In the order of ExportFormat.
constexpr int SlidePixelWidth = 1920;
constexpr int DotsPerInch = 96;

/// Returns UTF-8 text without the control characters and noncharacters that XML forbids, but znode data can contain.
QByteArray wellFormed(const QByteArray& text) {
    static const QRegularExpression forbidden(uR"([\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\x{fffe}\x{ffff}])"_s);
    return QString::fromUtf8(text).replace(forbidden, u"\ufffd"_s).toUtf8();
}

/// Returns a PNG, SVG or PDF file. Only a PDF file can have more than one page.
QByteArray paintDocument(const ExportRequest& request, QSize size, int pageCount,
                         const std::function<void(QPainter&, int page)>& paint) {
    QBuffer out;
    out.open(QIODevice::WriteOnly);
    if (request.format == ExportFormat::Png) {
        const qreal ratio = static_cast<qreal>(SlidePixelWidth) / size.width();
        QImage image(size * ratio, QImage::Format_RGB32);
        image.fill(Qt::white);

        QPainter p(&image);
        p.scale(ratio, ratio);
        paint(p, 0);
        p.end();
        image.save(&out, "PNG");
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

}  // namespace

QString extensionOf(ExportFormat format) {
    return Extensions.at(static_cast<std::size_t>(format)).toString();
}

std::optional<ExportFormat> exportFormatOf(const QString& file) {
    const auto found = std::find(Extensions.begin(), Extensions.end(), QFileInfo(file).suffix().toLower());
    if (found == Extensions.end()) return std::nullopt;
    return static_cast<ExportFormat>(found - Extensions.begin());
}

QByteArray exportPicture(QWidget& slide, ExportFormat format) {
    showOffScreen(slide);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    return paintDocument({.format = format, .title = slide.windowTitle()}, slide.size(), 1,
                         [&slide](QPainter& p, int) { slide.render(&p); });
}

QByteArray exportView(Slide& slide, const ExportRequest& request) {
    return paintDocument(request, slide.size(), 1, [&slide](QPainter& p, int) { slide.paint(p); });
}

Result<QByteArray> exportSequence(const SequenceExcerpt& excerpt, const ExportRequest& request) {
    if (excerpt.rowCount() == 0) return plainError(ExportText::tr("nothing happens in this span"));

    const std::size_t maxRows = request.format == ExportFormat::Png ? 300 : 2000;
    if (excerpt.rowCount() > maxRows)
        return plainError(
            ExportText::tr("the diagram would have %1 rows, but this format allows %2; select a shorter span")
                .arg(excerpt.rowCount())
                .arg(maxRows));

    if (request.format == ExportFormat::Mermaid) return wellFormed(excerpt.toMermaid().toUtf8());

    QSize size = excerpt.size();
    if (request.format == ExportFormat::Pdf) size.setHeight(size.width() * 9 / 16);
    return paintDocument(request, size, excerpt.pageCount(size),
                         [&](QPainter& p, int page) { excerpt.paint(p, size, page); });
}

Cursor fixedCursorAt(const model::TraceIndex& index, VirtualTime time) {
    const VirtualTime end = index.liveState().now();
    if (time < end) return {time};

    const std::uint64_t seq = index.records().lastSeq();
    return index.records().at(seq).at == end ? Cursor{end, seq} : Cursor{end - VirtualTime{1}};
}

}  // namespace qs::views
