#include "app/model/run/branch_state.h"

#include <algorithm>
#include <utility>

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/text/rule_text.h"

namespace qs::model {

QString BranchState::nameOf(RivalProtocol protocol) {
    const ProtocolTraits& traits = traitsOf(protocol.protocol);
    const QString name = traits.isLeaderless() ? tr("AP store") : toQString(traits.name);
    const QString basic = protocol.variant.hasFastBacktracking() ? tr("Basic %1 (fast backtracking)") : tr("Basic %1");
    const QString base = protocol.variant.isBasic() ? basic.arg(name) : name;
    const QString rules = disabledRulesPhrase(protocol.variant);
    return rules.isEmpty() ? base : tr("%1 without %2").arg(base, rules);
}

QString BranchState::letterOf(std::size_t index) {
    constexpr std::size_t LetterCount = 26;
    const QChar letter(static_cast<char16_t>(u'A' + index % LetterCount));
    return index < LetterCount ? QString(letter) : letterOf(index / LetterCount - 1) + letter;
}

QString BranchState::labelOf(std::size_t index) const {
    return tr("%1: %2").arg(letterOf(index), translated(m_branches[index].name));
}

std::size_t BranchState::closestRelative() const {
    const std::size_t newest = m_branches.size() - 1;
    return m_branches[m_current].parent.value_or(m_current == newest ? newest - 1 : newest);
}

std::vector<BranchFork> BranchState::forksOfCurrent() const {
    std::vector<BranchFork> out;
    // The current branch shares the history of each ancestor up to this time.
    VirtualTime sharedUntil = VirtualTime::never();
    for (std::optional<std::size_t> ancestor = m_current; ancestor; ancestor = m_branches[*ancestor].parent) {
        for (std::size_t i = 0; i < m_branches.size(); ++i)
            if (m_branches[i].parent == ancestor && m_branches[i].forkTime <= sharedUntil)
                out.push_back({m_branches[i].forkTime, i});
        sharedUntil = std::min(sharedUntil, m_branches[*ancestor].forkTime);
    }
    return out;
}

void BranchState::setBranches(std::vector<BranchHeader> branches, std::size_t current, bool isFull) {
    m_branches = std::move(branches);
    m_current = current;
    m_isFull = isFull;
    emit changed();
}

void BranchState::setMode(Mode mode) {
    if (std::exchange(m_mode, mode) != mode) emit changed();
}

void BranchState::setComparison(BranchComparison* comparison) {
    if (std::exchange(m_comparison, comparison) != comparison) emit comparisonChanged();
}

}  // namespace qs::model

#include "moc_branch_state.cpp"
