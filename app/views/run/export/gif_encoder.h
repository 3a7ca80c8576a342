// Encodes an animated GIF that repeats forever, with giflib. A frame stores only the pixels that differ from the frame
// before it, in a palette of their 255 most frequent colors. This suits drawings with flat colors.
#pragma once

#include <QImage>
#include <string>

struct GifFileType;

namespace qs::views {

class GifEncoder {
public:
    explicit GifEncoder(QSize size);
    ~GifEncoder();
    Q_DISABLE_COPY_MOVE(GifEncoder)

    /// Requires: `image` has the format RGB32 and the size of the animation.
    void addFrame(const QImage& image, int durationMs);
    /// Ends the animation. Returns false if giflib has reported an error.
    bool finish();
    /// Returns the bytes that have been encoded since the last call.
    std::string takeBytes();

private:
    void encodePendingFrame();
    void check(int result);

    std::string m_bytes;
    GifFileType* m_gif = nullptr;  ///< Null after finish().
    bool m_hasFailed = false;
    QImage m_previous;  ///< The last frame that was encoded.
    QImage m_pending;   ///< Identical frames are merged, so a frame is encoded only when a different one arrives.
    int m_pendingMs = 0;
};

}  // namespace qs::views
