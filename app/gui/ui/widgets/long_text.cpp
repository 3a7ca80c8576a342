#include "app/gui/ui/widgets/long_text.h"

#include <QStringTokenizer>

namespace qs::ui {

QString splitIntoChunks(const QString& text) {
    constexpr qsizetype ChunkLength = 1'000;
    constexpr qsizetype MinLargeTextLength = 20'000;
    const bool sharesBlocks = text.size() > MinLargeTextLength;

    QString out;
    qsizetype blockStart = 0;
    for (QStringView line : QStringTokenizer(text, u'\n')) {
        const qsizetype blockLength = out.size() - blockStart;
        if (sharesBlocks && blockLength > 0 && blockLength + line.size() <= ChunkLength) {
            out.back() = QChar::LineSeparator;
        } else {
            blockStart = out.size();
        }

        while (line.size() > ChunkLength) {
            qsizetype length = ChunkLength;
            if (line[length].isLowSurrogate()) --length;
            out += line.first(length);
            out += ChunkBreak;
            blockStart = out.size();
            line = line.sliced(length);
        }

        out += line;
        out += u'\n';
    }

    out.chop(1);
    return out;
}

}  // namespace qs::ui
