#include "engine/server/apache/proxy_program.h"

int main(int argc, char** argv) {
    return qs::apache::runProxyProgram(argc, argv);
}
