#include "engine/protocols/paxos/state_file.h"

#include "engine/base/little_endian.h"
#include "engine/trace/stream/encoding.h"

namespace qs::paxos {

namespace {

constexpr std::size_t SectorBytes = 512;
constexpr std::size_t ChecksumBytes = 4;
enum class SlotState : std::uint8_t { Nothing, Proposal, Unreadable };

template <class T>
T get(std::string_view& in) {
    const std::uint64_t out = readLittleEndian(in.substr(0, sizeof(T)));
    in.remove_prefix(sizeof(T));
    return static_cast<T>(out);
}

void putSector(std::string& out, std::string content) {
    QS_CHECK(content.size() <= SectorBytes - ChecksumBytes);
    content.resize(SectorBytes - ChecksumBytes);
    appendLittleEndian(out, trace::sectionChecksum(content));
    out += content;
}

/// Returns the content of a sector without its tag letter, or nullopt if it is corrupt.
std::optional<std::string_view> sector(std::string_view bytes, std::size_t number, char letter) {
    if (bytes.size() != 3 * SectorBytes) return std::nullopt;
    std::string_view out = bytes.substr(number * SectorBytes, SectorBytes);
    const auto checksum = get<std::uint32_t>(out);
    if (trace::sectionChecksum(out) != checksum || out.front() != letter) return std::nullopt;
    return out.substr(1);
}

std::string encode(char letter, const std::optional<Proposal>& proposal, bool isFaulty) {
    const SlotState held = isFaulty ? SlotState::Unreadable : proposal ? SlotState::Proposal : SlotState::Nothing;
    std::string out(1, letter);
    appendLittleEndian(out, static_cast<std::uint8_t>(held));
    if (isFaulty || !proposal) return out;
    appendLittleEndian(out, proposal->ballot.value);
    appendLittleEndian(out, static_cast<std::uint16_t>(proposal->value.size()));
    return out + proposal->value;
}

/// Decodes the output of encode(). Returns false if it is corrupt.
bool decode(std::optional<std::string_view> in, std::optional<Proposal>& out) {
    if (!in) return false;
    const auto held = static_cast<SlotState>(get<std::uint8_t>(*in));
    if (held != SlotState::Proposal) return held == SlotState::Nothing;
    const Ballot ballot{get<std::uint64_t>(*in)};
    const auto length = get<std::uint16_t>(*in);
    if (length > MaxValueBytes) return false;
    out = Proposal{ballot, std::string(in->substr(0, length))};
    return true;
}

}  // namespace

std::string encodeState(const PaxosDurableState& state) {
    std::string promise = "P";
    appendLittleEndian(promise, state.round);
    appendLittleEndian(promise, state.promisedBallot.value);
    std::string out;
    putSector(out, promise);
    putSector(out, encode('A', state.acceptedProposal, state.isAcceptedProposalCorrupt));
    putSector(out, encode('C', state.chosenProposal, false));
    return out;
}

Result<PaxosDurableState> decodeState(std::string_view bytes) {
    auto promise = sector(bytes, 0, 'P');
    if (!promise) return Error{StateFileName, "cannot read the promised ballot: the file is corrupt"};
    PaxosDurableState out;
    out.round = get<std::uint32_t>(*promise);
    out.promisedBallot.value = get<std::uint64_t>(*promise);
    out.isAcceptedProposalCorrupt = !decode(sector(bytes, 1, 'A'), out.acceptedProposal);
    // If this sector is corrupt, the node can learn the chosen value again.
    decode(sector(bytes, 2, 'C'), out.chosenProposal);
    return out;
}

}  // namespace qs::paxos
