#include "app/workspaces/compare/comparison_thread.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/workspaces/compare/followed_run.h"

namespace qs::app {

namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr milliseconds Tick{20};
constexpr milliseconds MaxTick{100};  ///< a slow machine lets time pass more slowly, never in leaps
constexpr milliseconds StateInterval{250};
/// After making a moment the thread runs on for this many times as long, as the history that it judges grows.
constexpr int RunsFactor = 4;

std::unique_ptr<FollowedRun> begun(compare::Plan plan, const ComparisonState* like,
                                   FollowedRun::ShouldStop shouldStop) {
    if (like) plan.script = like->plan.script;
    auto out = std::make_unique<FollowedRun>(plan, std::move(shouldStop));
    if (like) out->reach(like->newest);
    return out;
}

}  // namespace

ComparisonThread::ComparisonThread(compare::Plan plan)
    : m_plan(std::make_shared<const compare::Plan>(std::move(plan))) {
    m_orders.plan = m_plan;
    m_thread = std::thread(&ComparisonThread::work, this);
}

ComparisonThread::~ComparisonThread() {
    post([](Orders& orders) { orders.ends = true; });
    m_thread.join();
}

template <class F>
void ComparisonThread::post(F&& change) {
    {
        const std::lock_guard lock(m_mutex);
        change(m_orders);
    }
    m_ordered.notify_one();
}

void ComparisonThread::beginAnew() {
    begin(*m_plan, nullptr);
}

void ComparisonThread::begin(compare::Plan plan, const ComparisonStatePtr& like) {
    m_plan = std::make_shared<const compare::Plan>(std::move(plan));
    post([this, &like](Orders& orders) {
        orders.beginsAnew = true;
        orders.plan = m_plan;
        orders.like = like;
        orders.commands.clear();
        orders.past.reset();
        m_newest.reset();
    });
}

void ComparisonThread::setRunning(bool on) {
    post([on](Orders& orders) {
        orders.looks = orders.looks || orders.runs != on;  // what is shown is where time stands
        orders.runs = on;
        if (on) orders.past.reset();
    });
}

void ComparisonThread::setSpeed(double speed) {
    post([speed](Orders& orders) { orders.speed = speed; });
}

void ComparisonThread::execute(const std::vector<compare::TimedCommand>& given) {
    post([&given](Orders& orders) {
        orders.commands.insert(orders.commands.end(), given.begin(), given.end());
        orders.past.reset();
    });
}

void ComparisonThread::show(std::optional<HistoryCursor> past) {
    post([past](Orders& orders) {
        orders.past = past;
        orders.looks = true;
    });
}

ComparisonStatePtr ComparisonThread::newest() const {
    const std::lock_guard lock(m_mutex);
    return m_newest;
}

scenario::Scenario ComparisonThread::alone(std::size_t system, VirtualTime until) const {
    const std::lock_guard lock(m_working);
    return m_run->alone(system, until);
}

ComparisonStatePtr ComparisonThread::present() const {
    const std::lock_guard lock(m_working);
    return m_run->buildState();
}

ComparisonThread::Orders ComparisonThread::takeOrders() {
    std::unique_lock lock(m_mutex);
    const auto hasWork = [this] {
        return m_orders.ends || m_orders.beginsAnew || !m_orders.commands.empty() || m_orders.looks;
    };
    if (m_orders.runs && !m_stands) {
        m_ordered.wait_for(lock, Tick, hasWork);
    } else {
        m_ordered.wait(lock, [&] { return hasWork() || (m_orders.runs && !m_stands); });
    }
    Orders out = m_orders;
    m_orders.beginsAnew = false;
    m_orders.like.reset();
    m_orders.looks = false;
    m_orders.commands.clear();
    return out;
}

void ComparisonThread::work() {
    const auto isObsolete = [this](std::uint64_t) {
        const std::lock_guard lock(m_mutex);
        return m_orders.ends || m_orders.beginsAnew;
    };
    bool ran = false;
    Clock::time_point last;
    Clock::time_point nextStateTime;
    for (;;) {
        const Orders orders = takeOrders();
        if (orders.ends) return;
        const std::lock_guard working(m_working);
        const Clock::time_point now = Clock::now();
        if (orders.beginsAnew) m_run = begun(*orders.plan, orders.like.get(), isObsolete);
        if (orders.runs && ran && !orders.beginsAnew) {
            const Clock::duration passed = std::min<Clock::duration>(now - last, MaxTick);
            const double wallUs = std::chrono::duration<double, std::micro>(passed).count();
            m_run->runFor(VirtualTime{static_cast<std::int64_t>(wallUs * orders.speed)});
        }
        if (m_run->isStopped()) continue;
        if (!orders.commands.empty()) m_run->execute(orders.commands);
        const bool isNew =
            orders.beginsAnew || !orders.commands.empty() || orders.looks || orders.runs != ran || m_run->isOver();
        last = now;
        ran = orders.runs;
        if (!isNew && now < nextStateTime) continue;
        const Clock::time_point begun = Clock::now();
        const ComparisonStatePtr state = m_run->buildState(orders.past);
        const Clock::time_point done = Clock::now();
        nextStateTime = done + std::max<Clock::duration>(StateInterval, (done - begun) * RunsFactor);
        const std::lock_guard lock(m_mutex);
        m_stands = m_run->isOver();
        if (!m_orders.beginsAnew) m_newest = state;
    }
}

}  // namespace qs::app
