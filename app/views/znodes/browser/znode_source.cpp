#include "app/views/znodes/browser/znode_source.h"

namespace qs::app {

std::string_view znodeName(std::string_view path) {
    return path == "/" ? path : tree::baseName(path);
}

}  // namespace qs::app

#include "moc_znode_source.cpp"
