#include "engine/server/program/replica_program.h"

int main(int argc, char** argv) {
    return qs::server::runReplicaProgram(argc, argv);
}
