#include <charconv>
#include <map>

#include "engine/base/format.h"
#include "engine/base/phrases.h"
#include "engine/invariants/opcodes.h"
#include "engine/invariants/properties.h"
#include "engine/invariants/tree_checker.h"

namespace qs::invariants {

namespace {

/// A create counts as sequential if the created path is longer than the requested one.
class SequentialNames : public TreeChecker {
public:
    SequentialNames()
        : TreeChecker("S-07", "Sequence numbers increase",
                      "Sequence numbers under a parent strictly increase for the lifetime of that parent. After "
                      "2147483647 they wrap to negative values.",
                      trace::EventTypeSet::of<trace::ClientCall>()) {}

    void check(const trace::Record& r, const trace::Tables& tables) override {
        forEachNewCommit(r, [&](const CommittedTree::CommittedTxn& step) { verify(r, *tables.txn(step.txn)); });
        const auto* call = trace::as<trace::ClientCall>(r);
        if (!call || !opcode::isCreate(call->opcode)) return;
        const auto [it, isNew] = m_pending.try_emplace({call->session, call->xid}, tables.text(call->path));
        if (!isNew) it->second.clear();
    }

private:
    struct Parent {
        Zxid czxid;
        std::int32_t last = 0;
    };

    void verify(const trace::Record& r, const tree::Txn& txn) {
        const auto pending = m_pending.find({txn.session, txn.cxid});
        if (pending == m_pending.end()) return;
        const std::string prefix = std::move(pending->second);
        m_pending.erase(pending);
        if (prefix.empty()) return;
        const auto* create = std::get_if<tree::CreateTxn>(&txn.body);
        if (!create || create->path == prefix || !create->path.starts_with(prefix)) return;
        const std::string parentPath(tree::parentPath(create->path));
        const CommittedTree::CommittedZnodeState* node = m_tree->findZnode(parentPath, txn.zxid);
        if (!node) return;
        std::int32_t number = 0;
        const bool wellFormed = parse(std::string_view(create->path).substr(prefix.size()), number);
        const auto [it, isFirst] = m_parents.try_emplace(parentPath, Parent{node->znode.czxid, number});
        Parent& parent = it->second;
        const bool sameParent = !isFirst && parent.czxid == node->znode.czxid;
        recordEvaluation(sameParent);
        if (!wellFormed) {
            reportViolation(r, makeText<Phrase::SequenceSuffixMissing>(create->path));
        } else if (sameParent && !isAfter(number, parent.last)) {
            reportViolation(r, makeText<Phrase::SequenceNotNext>(create->path, parent.last));
        }
        parent = {node->znode.czxid, number};
    }

    static bool parse(std::string_view suffix, std::int32_t& number) {
        const std::errc error = std::from_chars(suffix.data(), suffix.data() + suffix.size(), number).ec;
        return error == std::errc{} && suffix == fmt::format("{:010}", number);
    }
    /// Compares modulo 2^32, because the numbers wrap from 2147483647 to -2147483648.
    static bool isAfter(std::int32_t number, std::int32_t last) {
        return static_cast<std::int32_t>(static_cast<std::uint32_t>(number) - static_cast<std::uint32_t>(last)) > 0;
    }

    /// Paths of uncommitted creates, by session and xid. An empty path means that the client reused the xid, so neither
    /// create is checked.
    std::map<std::pair<SessionId, std::int32_t>, std::string> m_pending;
    std::map<std::string, Parent> m_parents;
};

}  // namespace

std::unique_ptr<Checker> makeSequentialNamesChecker() {
    return makeChecker<SequentialNames>();
}

}  // namespace qs::invariants
