#include "app/views/run/export/gif_encoder.h"

#include <gif_lib.h>

#include <algorithm>
#include <array>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/base/check.h"

namespace qs::views {

namespace {

constexpr int PaletteBits = 8;
constexpr std::size_t TransparentIndex = 255;  ///< Also the number of colors in a palette.

std::span<const QRgb> rowOf(const QImage& image, int y) {
    return {reinterpret_cast<const QRgb*>(image.constScanLine(y)), static_cast<std::size_t>(image.width())};
}

/// The colors of a frame, and the palette index of each color that it uses.
struct GifPalette {
    std::array<GifColorType, TransparentIndex + 1> colors{};
    std::unordered_map<QRgb, GifPixelType> indexes;
};

GifPalette paletteFor(const std::unordered_map<QRgb, int>& counts) {
    std::vector<std::pair<int, QRgb>> byCount;
    byCount.reserve(counts.size());
    for (const auto& [color, count] : counts)
        byCount.emplace_back(count, color);
    std::ranges::sort(byCount, std::greater());
    GifPalette out;
    const std::span used(out.colors.data(), std::min(byCount.size(), TransparentIndex));
    for (std::size_t i = 0; i < byCount.size(); ++i) {
        const QRgb color = byCount[i].second;
        const auto distance = [color](const GifColorType& each) {
            return std::abs(each.Red - qRed(color)) + std::abs(each.Green - qGreen(color)) +
                   std::abs(each.Blue - qBlue(color));
        };
        if (i < used.size())
            used[i] = {static_cast<GifByteType>(qRed(color)), static_cast<GifByteType>(qGreen(color)),
                       static_cast<GifByteType>(qBlue(color))};
        out.indexes[color] =
            i < used.size() ? static_cast<GifPixelType>(i)
                            : static_cast<GifPixelType>(std::ranges::min_element(used, {}, distance) - used.begin());
    }
    return out;
}

int appendGifBytes(GifFileType* gif, const GifByteType* bytes, int count) {
    static_cast<std::string*>(gif->UserData)
        ->append(reinterpret_cast<const char*>(bytes), static_cast<std::size_t>(count));
    return count;
}

}  // namespace

GifEncoder::GifEncoder(QSize size) : m_gif(EGifOpen(&m_bytes, appendGifBytes, nullptr)) {
    QS_CHECK(m_gif);
    EGifSetGifVersion(m_gif, true);
    check(EGifPutScreenDesc(m_gif, size.width(), size.height(), PaletteBits, 0, nullptr));
    constexpr std::string_view LoopExtension = "NETSCAPE2.0";
    constexpr std::array<GifByteType, 3> LoopForever{1, 0, 0};
    check(EGifPutExtensionLeader(m_gif, APPLICATION_EXT_FUNC_CODE));
    check(EGifPutExtensionBlock(m_gif, LoopExtension.size(), LoopExtension.data()));
    check(EGifPutExtensionBlock(m_gif, LoopForever.size(), LoopForever.data()));
    check(EGifPutExtensionTrailer(m_gif));
}

GifEncoder::~GifEncoder() {
    if (m_gif) EGifCloseFile(m_gif, nullptr);
}

void GifEncoder::check(int result) {
    m_hasFailed = m_hasFailed || result == GIF_ERROR;
}

void GifEncoder::addFrame(const QImage& image, int durationMs) {
    if (image != m_pending) {
        encodePendingFrame();
        m_pending = image;
    }
    m_pendingMs += durationMs;
}

bool GifEncoder::finish() {
    encodePendingFrame();
    check(EGifCloseFile(std::exchange(m_gif, nullptr), nullptr));
    return !m_hasFailed;
}

std::string GifEncoder::takeBytes() {
    return std::exchange(m_bytes, {});
}

void GifEncoder::encodePendingFrame() {
    if (m_pending.isNull()) return;
    // Calls `visit` with the column and the color of each pixel in the row that has changed.
    const auto forEachChange = [this](int y, const auto& visit) {
        const std::span<const QRgb> row = rowOf(m_pending, y);
        const std::span<const QRgb> before = m_previous.isNull() ? std::span<const QRgb>() : rowOf(m_previous, y);
        for (std::size_t x = 0; x < row.size(); ++x)
            if (before.empty() || before[x] != row[x]) visit(static_cast<int>(x), row[x]);
    };
    std::unordered_map<QRgb, int> counts;
    QRect box;
    for (int y = 0; y < m_pending.height(); ++y) {
        forEachChange(y, [&](int x, QRgb color) {
            ++counts[color];
            box |= QRect(x, y, 1, 1);
        });
    }
    GifPalette palette = paletteFor(counts);

    constexpr int MsPerDelayUnit = 10;
    const GraphicsControlBlock control{DISPOSE_DO_NOT, false, std::min(m_pendingMs / MsPerDelayUnit, UINT16_MAX),
                                       TransparentIndex};
    std::array<GifByteType, 4> extension{};
    EGifGCBToExtension(&control, extension.data());
    check(EGifPutExtension(m_gif, GRAPHICS_EXT_FUNC_CODE, extension.size(), extension.data()));
    const ColorMapObject colorMap{static_cast<int>(palette.colors.size()), PaletteBits, false, palette.colors.data()};
    check(EGifPutImageDesc(m_gif, box.x(), box.y(), box.width(), box.height(), false, &colorMap));
    for (int y = box.top(); y <= box.bottom(); ++y) {
        std::vector<GifPixelType> line(static_cast<std::size_t>(box.width()), TransparentIndex);
        forEachChange(
            y, [&](int x, QRgb color) { line[static_cast<std::size_t>(x - box.x())] = palette.indexes.at(color); });
        check(EGifPutLine(m_gif, line.data(), box.width()));
    }
    m_previous = std::exchange(m_pending, {});
    m_pendingMs = 0;
}

}  // namespace qs::views
