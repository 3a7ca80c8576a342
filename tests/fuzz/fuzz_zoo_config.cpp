// Fuzzes the zoo.cfg and myid parsers. A zoo.cfg must either be rejected with a location or yield an ensemble
// configuration that can be formatted.
#include "engine/zookeeper/config/zoo_config.h"
#include "tests/fuzz/target.h"

using namespace qs;

void fuzz::run(std::string_view bytes) {
    (void)config::parseMyId(bytes, "myid").ok();
    const auto read = config::parseZooConfig(bytes, "zoo.cfg");
    if (!read) {
        QS_CHECK(read.error().location.english.starts_with("zoo.cfg"));
        return;
    }
    (void)read->ensemble.membership().validate();
    QS_CHECK(read->ensemble.text().ends_with("version=0"));
}
