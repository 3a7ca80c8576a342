#include "engine/zookeeper/codec/frame.h"

#include <algorithm>
#include <array>

#include "engine/zookeeper/codec/jute.h"

namespace qs::codec {

namespace {

constexpr std::array<std::string_view, 18> FourLetterWords{"ruok", "srvr", "stat", "mntr", "isro", "conf",
                                                           "cons", "crst", "dump", "envi", "srst", "wchc",
                                                           "wchp", "wchs", "dirs", "hash", "gtmk", "stmk"};

}  // namespace

bool isFourLetterWord(std::string_view first4) {
    return std::find(FourLetterWords.begin(), FourLetterWords.end(), first4) != FourLetterWords.end();
}

void FrameReader::feed(std::string_view bytes) {
    if (!m_broken) m_buffer += bytes;
}

const std::string& FrameReader::bufferedBytes() const {
    m_buffer.erase(0, m_consumed);
    m_consumed = 0;
    return m_buffer;
}

std::optional<std::string> FrameReader::next() {
    const std::string_view rest = std::string_view(m_buffer).substr(m_consumed);
    if (!m_broken && rest.size() >= LengthPrefixBytes) {
        const std::int32_t length = JuteReader(rest.substr(0, LengthPrefixBytes)).readInt32();
        m_broken = length < 0 || static_cast<std::size_t>(length) > m_maxFrame;
        const std::size_t payload = m_broken ? 0 : static_cast<std::size_t>(length);
        if (!m_broken && rest.size() >= LengthPrefixBytes + payload) {
            m_consumed += LengthPrefixBytes + payload;
            return std::string(rest.substr(LengthPrefixBytes, payload));
        }
    }
    bufferedBytes();
    return std::nullopt;
}

}  // namespace qs::codec
