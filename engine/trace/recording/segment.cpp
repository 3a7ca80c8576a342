#include "engine/trace/recording/segment.h"

#include <algorithm>

#include "engine/base/containers.h"

namespace qs::trace {

void SegmentTables::add(TextDefinition text) {
    m_textPositions.emplace(text.ref.index, m_texts.size());
    m_texts.push_back(std::move(text));
}

void SegmentTables::add(TxnDefinition txn) {
    m_txnPositions.emplace_hint(m_txnPositions.end(), txn.ref.index, m_txns.size());
    m_txns.push_back(std::move(txn));
}

void SegmentTables::replace(TextRef ref, std::string text) {
    m_texts[m_textPositions.at(ref.index)].entry.text = std::move(text);
}

void SegmentTables::parseCommand(const Record& record) {
    const TextRef text = commandTextOf(record);
    const auto position = text.index != 0 ? m_textPositions.find(text.index) : m_textPositions.end();
    if (position != m_textPositions.end()) m_texts[position->second].entry.parseCommand();
}

const TextDefinition* SegmentTables::find(TextRef ref) const {
    auto* found = findValue(m_textPositions, ref.index);
    return found ? &m_texts[*found] : nullptr;
}

const TxnDefinition* SegmentTables::find(TxnRef ref) const {
    // The newest definitions usually have consecutive indices.
    const std::size_t age = m_txns.empty() ? 0 : m_txns.back().ref.index - ref.index;
    if (age < m_txns.size() && m_txns[m_txns.size() - 1 - age].ref == ref) return &m_txns[m_txns.size() - 1 - age];
    auto* found = findValue(m_txnPositions, ref.index);
    return found ? &m_txns[*found] : nullptr;
}

const Text& SegmentTables::translatableText(TextRef ref) const {
    static const Text none;
    const TextDefinition* found = find(ref);
    return found ? found->entry.text : none;
}

const command::Command* SegmentTables::command(const CommandIssued& issued) const {
    const TextDefinition* found = find(issued.text);
    return found ? found->entry.command.get() : nullptr;
}

Sites SegmentTables::sites(const SitesChanged& changed) const {
    const TextDefinition* found = find(changed.command);
    const auto* definition = found ? std::get_if<command::SetSites>(found->entry.command.get()) : nullptr;
    return definition ? definition->sites : Sites();
}

tree::TxnPtr SegmentTables::txn(TxnRef ref) const {
    const TxnDefinition* found = find(ref);
    return found ? found->entry.txn : nullptr;
}

Zxid SegmentTables::zxid(TxnRef ref) const {
    const TxnDefinition* found = find(ref);
    return found ? found->entry.txn->zxid : Zxid{};
}

TxnRef SegmentTables::previous(TxnRef ref) const {
    const TxnDefinition* found = find(ref);
    return found ? found->entry.previous : TxnRef{};
}

tree::Tree SegmentTables::treeAfter(TxnRef ref, const tree::Tree& initial) const {
    std::vector<const tree::Txn*> later;  // newest first
    const TxnDefinition* base = find(ref);
    for (; base && !base->entry.treeAfterTxn; base = find(base->entry.previous))
        later.push_back(base->entry.txn.get());
    tree::Tree out = base ? *base->entry.treeAfterTxn : initial;
    std::for_each(later.rbegin(), later.rend(), [&out](const tree::Txn* txn) { out.apply(*txn); });
    return out;
}

SegmentPosition Segment::end() const {
    return {.texts = tables.texts().size(),
            .txns = tables.txns().size(),
            .records = records.size(),
            .narrations = narrations.size(),
            .violations = violations.size(),
            .symptomBytes = symptoms ? symptoms->size() : 0,
            .time = summary.endTime};
}

const Record* Segment::findRecord(std::uint64_t seq) const {
    if (seq >= summary.firstSeq) return seq <= summary.lastSeq ? &records[seq - summary.firstSeq] : nullptr;
    const auto found = std::ranges::lower_bound(checkpoint.retained, seq, {}, &Record::seq);
    return found != checkpoint.retained.end() && found->seq == seq ? &*found : nullptr;
}

std::size_t contentSize(const tree::Txn& txn) {
    const auto sizeOf = [](const auto& change) {
        std::size_t out = sizeof(change);
        if constexpr (requires { change.path; }) out += change.path.size();
        if constexpr (requires { change.data; }) out += change.data.size();
        return out;
    };
    std::size_t out = std::visit(sizeOf, txn.body);
    if (const auto* multi = std::get_if<tree::MultiTxn>(&txn.body)) {
        for (const tree::TxnPart& part : multi->parts)
            out += std::visit(sizeOf, part);
    }
    return out;
}

}  // namespace qs::trace
