#include "engine/protocols/paxos/state_file.h"

#include "engine/base/little_endian.h"
#include "engine/trace/stream/encoding.h"

namespace qs::paxos {

namespace {

constexpr std::size_t SectorBytes = 512;
constexpr std::size_t ChecksumBytes = 4;
constexpr std::size_t SectorCount = 3;

/// The position of a sector in the file, and the letter with which its content starts.
struct Sector {
    std::size_t index;
    char letter;
};
constexpr Sector PromiseSector{0, 'P'};
constexpr Sector AcceptedSector{1, 'A'};
constexpr Sector ChosenSector{2, 'C'};

/// What a sector for a proposal holds.
enum class SlotState : std::uint8_t { Nothing, Proposal, Unreadable };

/// Removes a little-endian number from the start of `in`, and returns it.
template <class T>
T takeNumber(std::string_view& in) {
    const std::uint64_t number = readLittleEndian(in.substr(0, sizeof(T)));
    in.remove_prefix(sizeof(T));
    return static_cast<T>(number);
}

void appendSector(std::string& file, Sector sector, const std::string& content) {
    std::string checked = sector.letter + content;
    QS_CHECK(checked.size() <= SectorBytes - ChecksumBytes);
    checked.resize(SectorBytes - ChecksumBytes);

    appendLittleEndian(file, trace::sectionChecksum(checked));
    file += checked;
}

/// Returns the content of a sector without its letter, or nullopt if the sector is corrupt.
std::optional<std::string_view> readSector(std::string_view file, Sector sector) {
    if (file.size() != SectorCount * SectorBytes) return std::nullopt;

    std::string_view bytes = file.substr(sector.index * SectorBytes, SectorBytes);
    const auto checksum = takeNumber<std::uint32_t>(bytes);
    if (trace::sectionChecksum(bytes) != checksum) return std::nullopt;

    // A sector that was written to the wrong position has a valid checksum, but the wrong letter.
    if (bytes.front() != sector.letter) return std::nullopt;
    return bytes.substr(1);
}

std::string encodeSlotState(SlotState state) {
    return std::string(1, static_cast<char>(state));
}

std::string encodeProposal(const std::optional<Proposal>& proposal) {
    if (!proposal) return encodeSlotState(SlotState::Nothing);

    std::string out = encodeSlotState(SlotState::Proposal);
    appendLittleEndian(out, proposal->ballot.value);
    appendLittleEndian(out, static_cast<std::uint16_t>(proposal->value.size()));
    return out + proposal->value;
}

/// Reads the proposal in a sector into `out`, if the sector has one. Returns false if the sector is corrupt, or was
/// marked as SlotState::Unreadable when the file was last written.
bool readProposal(std::string_view file, Sector sector, std::optional<Proposal>& out) {
    std::optional<std::string_view> content = readSector(file, sector);
    if (!content) return false;

    const auto state = static_cast<SlotState>(takeNumber<std::uint8_t>(*content));
    if (state == SlotState::Nothing) return true;
    if (state != SlotState::Proposal) return false;

    const Ballot ballot{takeNumber<std::uint64_t>(*content)};
    const auto length = takeNumber<std::uint16_t>(*content);
    if (length > MaxValueBytes) return false;

    out = Proposal{ballot, std::string(content->substr(0, length))};
    return true;
}

}  // namespace

std::string encodeState(const PaxosDurableState& state) {
    std::string promise;
    appendLittleEndian(promise, state.round);
    appendLittleEndian(promise, state.promisedBallot.value);

    // A corrupt vote stays marked as corrupt. Otherwise, rewriting the file would turn it into no vote.
    const std::string accepted = state.isAcceptedProposalCorrupt ? encodeSlotState(SlotState::Unreadable)
                                                                 : encodeProposal(state.acceptedProposal);

    std::string file;
    appendSector(file, PromiseSector, promise);
    appendSector(file, AcceptedSector, accepted);
    appendSector(file, ChosenSector, encodeProposal(state.chosenProposal));
    return file;
}

Result<PaxosDurableState> decodeState(std::string_view bytes) {
    std::optional<std::string_view> promise = readSector(bytes, PromiseSector);
    if (!promise) return Error{StateFileName, "cannot read the promised ballot: the file is corrupt"};

    PaxosDurableState out;
    out.round = takeNumber<std::uint32_t>(*promise);
    out.promisedBallot.value = takeNumber<std::uint64_t>(*promise);

    const bool isVoteReadable = readProposal(bytes, AcceptedSector, out.acceptedProposal);
    out.isAcceptedProposalCorrupt = !isVoteReadable;

    // If this sector is corrupt, the node can learn the chosen value again.
    readProposal(bytes, ChosenSector, out.chosenProposal);
    return out;
}

}  // namespace qs::paxos
