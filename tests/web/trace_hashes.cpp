// Prints the trace hashes that the desktop build computes for a scenario, for comparison with those of the browser.
#include <cstdio>

#include "app/backend/simulator/scenario_file.h"

int main(int argc, char** argv) {
    if (argc != 2) return 2;
    std::fputs(qs::backend::traceHashesOf(QString::fromLocal8Bit(argv[1])).c_str(), stdout);
}
