// Fuzzes the parsers of zoo.cfg and myid. A zoo.cfg is rejected with its place, or yields an ensemble configuration
// that can be written as text.
#include "engine/zookeeper/config/zoo_config.h"
#include "tests/fuzz/target.h"

using namespace qs;

void fuzz::run(std::string_view bytes) {
    (void)config::parseMyId(bytes, "myid").ok();
    const auto read = config::parseZooConfig(bytes, "zoo.cfg");
    if (!read) {
        QS_CHECK(read.error().place.english.starts_with("zoo.cfg"));
        return;
    }
    (void)read->ensemble.membership().problem();
    QS_CHECK(read->ensemble.text().ends_with("version=0"));
}
