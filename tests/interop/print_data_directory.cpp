// Prints what the data directory window shows, as JSON, for test_data_directory.py.
// Usage: print_data_directory DIRECTORY [ZXID]
#include <iostream>
#include <nlohmann/json.hpp>

#include "app/cluster/backup/directory_contents.h"
#include "engine/zookeeper/tree/placeholder_txn.h"

using namespace qs;

int main(int argc, char** argv) {
    const auto contents = cluster::DirectoryContents::read({QString::fromLocal8Bit(argv[1])}, {});
    if (!contents) return std::cerr << contents.error().message() << '\n', 1;
    const storage::DirectoryHistory& history = (*contents)->history;
    const auto state = history.treeAfter(history.indexOf(argc > 2 ? parseZxid(argv[2]).value() : Zxid{UINT64_MAX}));
    nlohmann::json out{{"exact", state.value().accuracy == storage::TreeAccuracy::Exact},
                       {"problems", nlohmann::json::array()}};
    state->tree.forEach([&out](std::string_view path, const tree::Znode& znode) {
        const tree::Stat s = tree::statOf(znode);
        out["tree"][std::string(path)] = {
            std::string(*znode.data),
            znode.acl->size(),
            {s.czxid.value, s.mzxid.value, s.ctimeMs, s.mtimeMs, s.version, s.cversion, s.aversion,
             s.ephemeralOwner.value, s.dataLength, s.numChildren, s.pzxid.value}};
    });
    for (const tree::TxnPtr& txn : history.txns)
        if (!tree::isPlaceholder(*txn)) out["txns"].push_back({txn->session.value, txn->zxid.value});
    for (const Error& problem : history.problems)
        out["problems"].push_back(problem.message());
    std::cout << out << '\n';
}
