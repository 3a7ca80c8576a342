#include "engine/server/process/replica_program.h"

int main(int argc, char** argv) {
    return qs::server::runReplicaProgram(argc, argv);
}
