#include "engine/trace/text/transcript_store.h"

namespace qs::trace {

namespace {

std::string nameOfVersion(TxnRef ref, const Tables& t) {
    const tree::Txn& txn = *t.txn(ref);
    return toString(txn.zxid) + " " + tree::describe(txn.body);
}

std::string znodes(std::uint32_t count) {
    return std::to_string(count) + (count == 1 ? " znode" : " znodes");
}

}  // namespace

std::string storeText(const VersionKept& e, const Tables& t) {
    const std::string out = "has " + nameOfVersion(e.txn, t) + " on disk";
    return e.replaced == Zxid{} ? out : out + ", in place of " + toString(e.replaced);
}

std::string storeText(const DeletionForgotten& e, const Tables& t) {
    return "forgets " + nameOfVersion(e.txn, t);
}

std::string storeText(const VersionsRead& e, const Tables&) {
    return e.count == 0 ? "finds no znode on its disk" : "finds " + znodes(e.count) + " on its disk";
}

std::string storeText(const HandoffChanged& e, const Tables&) {
    return e.away ? "keeps what it writes for node " + toString(e.peer) + ", which does not answer"
                  : "hears node " + toString(e.peer) + " again, and hands over " + znodes(e.kept);
}

std::string storeText(const RequestDeclined& e, const Tables& t) {
    return "refuses: " + t.text(e.reason);
}

std::string versionText(const SentVersion& content, const Tables& t) {
    if (content.txn) return " " + nameOfVersion(content.txn, t);
    std::string out = content.path.index == 0 ? "" : " " + t.text(content.path);
    if (content.zxid != Zxid{}) out += " " + toString(content.zxid);
    return out;
}

}  // namespace qs::trace
