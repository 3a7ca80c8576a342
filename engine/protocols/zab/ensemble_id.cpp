#include "engine/protocols/zab/ensemble_id.h"

#include "engine/base/mutant.h"

namespace qs::zab {

const EnsembleId& preferredId(const EnsembleId& a, const EnsembleId& b) {
    if (a.agreed != b.agreed) return a.agreed ? a : b;
    return b.proposalEpoch > a.proposalEpoch ? b : a;
}

bool areDifferentEnsembles(std::uint64_t a, std::uint64_t b) {
    if (QS_MUTANT(ForeignPeerVotes)) return false;

    const bool areBothAgreed = a != 0 && b != 0;
    return areBothAgreed && a != b;
}

}  // namespace qs::zab
