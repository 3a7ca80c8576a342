#include "app/views/history/timeline/time_band.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/model/store/text.h"
#include "app/model/store/txn_words.h"
#include "app/model/text/paxos_words.h"
#include "app/ui/style/type.h"

namespace qs::app {

namespace {

constexpr double EndMargin = 30;  ///< room to the right of the present
constexpr double Near = 14;       ///< a click this close to a symbol means its moment

}  // namespace

TimeBand::TimeBand(const TraceIndex& index, ViewState& state, QWidget* parent)
    : QWidget(parent), m_index(index), m_state(state), m_band(index.records(), index.intervals(), index.membership()) {
    setObjectName(QStringLiteral("timeBand"));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("Who led, what was decided, and the faults. Arrow keys go from mark to mark"));
    connect(&index, &TraceIndex::updated, this, &TimeBand::takeRecords);
    connect(&index, &TraceIndex::momentChanged, this, &TimeBand::showCursor);
    connect(&state, &ViewState::changed, this, qOverload<>(&QWidget::update));  // the selected lock
    takeRecords();
}

void TimeBand::showHolders(bool on) {
    if (std::exchange(m_showsHolders, on) != on) update();
}

std::vector<HolderBar> TimeBand::holders() const {
    return m_showsHolders ? holderBarsOf(m_state.selectedLock(), m_band, m_index, *m_clients)
                          : std::vector<HolderBar>();
}

// --- Places --------------------------------------------------------------------------------------------------------

double TimeBand::leftPlace() const {
    return std::max(0.0, m_band.length() + EndMargin - m_back - width() / typeScale());
}

double TimeBand::toView(double place) const {
    return (place - leftPlace()) * typeScale();
}

double TimeBand::toPlace(double x) const {
    return x / typeScale() + leftPlace();
}

double TimeBand::pixelOf(VirtualTime moment) const {
    return toView(m_band.placeOf(moment, end()));
}

TimeBand::Rows TimeBand::rows() const {
    const double barHeight = scaled(20);
    return {height() * 0.24, QRectF(0, std::round(height() * 0.52), width(), barHeight)};
}

QRectF TimeBand::Rows::thin(int lane) const {
    const double thin = std::round(bar.height() * 0.7);
    return {bar.left(), bar.top() - 2 + lane * (thin + 2), bar.width(), thin};
}

double TimeBand::endOf(const Reign& reign) const {
    return toView(reign.until.isNever() ? m_band.length() : m_band.placeOf(reign.until, end(), reign.last));
}

const Reign* TimeBand::reignAt(QPointF point) const {
    const double place = toPlace(point.x());
    const auto& reigns = m_band.reigns();
    if (place > m_band.length()) return nullptr;
    for (auto reign = reigns.rbegin(); reign != reigns.rend(); ++reign) {
        if (m_band.stops()[reign->stop].x > place) continue;
        const bool isBefore = !reign->ballot && reigns.back().ballot;  // before the first ballot
        if (isBefore && place > m_band.stops()[reigns[1].stop].x) return nullptr;
        if (!reign->ballot) return &*reign;
        const QRectF bar = rows().thin(reign->lane);
        if (point.y() >= bar.top() && point.y() <= bar.bottom() && point.x() <= endOf(*reign)) return &*reign;
    }
    return nullptr;
}

/// A hidden band reads no records; showEvent() reads them later.
void TimeBand::takeRecords() {
    if (isVisible()) readRecords();
}

/// While the user looks at the past, what is in view stays where it is.
void TimeBand::readRecords() {
    const double before = m_band.length();
    // The bars of other programs begin and end between stops, where places move with time: once a second will do.
    const bool hasOthers = m_showsHolders && !m_state.selectedLock().empty() && !m_clients->locks.tenures().empty() &&
                           !m_index.live().recipes().clientOf(m_clients->locks.tenures().back().session);
    std::size_t stamp = m_clients ? m_clients->requests.renamings() : 0;
    if (hasOthers) stamp += m_clients->expiries.informed() + static_cast<std::size_t>(end().ms() / 1000);
    if (std::exchange(m_stamp, stamp) != stamp) update();
    if (!m_band.follow()) return;
    if (!m_index.isLive()) m_back += m_band.length() - before;
    update();
}

void TimeBand::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showCursor();
}

void TimeBand::focusInEvent(QFocusEvent* event) {
    m_showsFocus = event->reason() != Qt::MouseFocusReason;
    QWidget::focusInEvent(event);
}

void TimeBand::focusOutEvent(QFocusEvent* event) {
    m_showsFocus = false;
    QWidget::focusOutEvent(event);
}

/// Scrolls to the moment shown, if it is not in view.
void TimeBand::showCursor() {
    update();
    if (!isVisible()) return;
    readRecords();
    if (m_index.isLive()) {
        m_band.release();
        return scrollTo(0);
    }
    m_band.hold(end());
    const double place = m_band.placeOf(m_index.now(), end(), m_index.shown().seq());
    const double room = width() / typeScale();
    const double margin = std::min(60.0, room / 4);
    const double x = toView(place) / typeScale();
    if (x < margin || x > room - EndMargin / 2) scrollTo(m_band.length() + EndMargin - place - room / 2);
}

void TimeBand::scrollTo(double back) {
    const double most = std::max(0.0, m_band.length() + EndMargin - width() / typeScale());
    const double wanted = std::clamp(back, 0.0, most);
    if (wanted == m_back) return;
    m_back = wanted;
    update();
}

// --- Input ---------------------------------------------------------------------------------------------------------

const BandStop* TimeBand::markAt(double x) const {
    const BandStop* best = nullptr;
    double distance = Near * typeScale();
    for (const BandStop& stop : m_band.stops()) {
        const double from = std::abs(toView(stop.x) - x);
        if (!stop.isMark() || from > distance) continue;
        best = &stop;
        distance = from;
    }
    return best;
}

void TimeBand::go(const BandStop& stop) {
    m_state.selectRecord(stop.seq);
    m_state.setCursor(Cursor{stop.until, stop.seq});
}

void TimeBand::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_before = m_state.cursor();
    const double x = event->position().x();
    const VirtualTime moment = m_band.momentAt(toPlace(x), end());
    if (const BandStop* mark = markAt(x)) {
        go(*mark);
    } else if (moment >= end()) {
        m_state.setCursor({});
    } else {
        m_state.setCursor(Cursor{moment, 0});
    }
}

/// The first of the two clicks went to a moment, which was not wanted.
void TimeBand::mouseDoubleClickEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    m_state.setCursor(m_before);
    emit lanesAsked();
}

void TimeBand::wheelEvent(QWheelEvent* event) {
    const QPoint steps = event->angleDelta();
    scrollTo(m_back + (steps.x() != 0 ? steps.x() : steps.y()));
    event->accept();
}

/// Goes to the next mark behind the moment shown, or with -1 to the one before it. After the last one comes the
/// present.
void TimeBand::goBy(int marks) {
    const auto& stops = m_band.stops();
    const std::uint64_t shown = m_index.shown().seq();
    const auto isNext = [&](const BandStop& stop) {
        return stop.isMark() &&
               (marks > 0 ? stop.seq > shown : stop.seq < shown || (m_index.isLive() && stop.seq == shown));
    };
    if (marks > 0) {
        const auto next = std::find_if(stops.begin(), stops.end(), isNext);
        return m_index.isLive() || next == stops.end() ? m_state.setCursor({}) : go(*next);
    }
    const auto next = std::find_if(stops.rbegin(), stops.rend(), isNext);
    if (next != stops.rend()) go(*next);
}

void TimeBand::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers() & ~Qt::KeypadModifier) return QWidget::keyPressEvent(event);
    switch (event->key()) {
        case Qt::Key_Left:
            return goBy(-1);
        case Qt::Key_Right:
            return goBy(1);
        case Qt::Key_Home:
            return m_state.setCursor(Cursor{VirtualTime{}, 0});
        case Qt::Key_End:
            return m_state.setCursor({});
        case Qt::Key_Return:
        case Qt::Key_Enter:
            emit lanesAsked();
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

bool TimeBand::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    QToolTip::showText(help->globalPos(), tipAt(help->pos()), this);
    return true;
}

// --- Words ---------------------------------------------------------------------------------------------------------

QString TimeBand::decisionWords(const BandStop& stop) const {
    constexpr std::size_t LongestData = 12;
    if (const auto* chosen = trace::as<trace::ValueChosen>(m_index.records().at(stop.seq)))
        return tr("chosen: %1").arg(spelt(m_index.tables().text(chosen->value)));
    if (stop.count > 1) return tr("%n write(s)", nullptr, stop.count);
    const tree::TxnBody& body = m_index.tables().txn(stop.txn)->body;
    const QString path = spelt(tree::pathOf(body));
    const auto* created = std::get_if<tree::CreateTxn>(&body);
    const auto* changed = std::get_if<tree::SetDataTxn>(&body);
    if (std::holds_alternative<tree::DeleteTxn>(body)) return tr("%1 deleted").arg(path);
    if (path.isEmpty()) return TxnWords::describe(body);
    const std::string_view value = created ? *created->data : changed ? *changed->data : std::string_view();
    const bool isShort = !value.empty() && value.size() <= LongestData &&
                         std::ranges::all_of(value, [](char c) { return c > ' ' && c <= '~'; });
    return isShort ? QStringLiteral("%1 = %2").arg(path, latin(value)) : path;
}

QString TimeBand::faultWords(const BandStop& stop, bool isBrief) const {
    const bool isPaxos = m_index.setting().protocol == Protocol::Paxos;
    constexpr int Named = 2;  // more nodes are counted where there is little room
    const QString numbers = isBrief && stop.nodes.size() > Named ? tr("%n node(s)", nullptr, stop.nodes.size())
                            : isBrief                            ? listed(stop.nodes)
                            : stop.nodes.size() == 1             ? tr("node %1").arg(listed(stop.nodes))
                                                                 : tr("nodes %1").arg(listed(stop.nodes));
    const QString nodes = isPaxos ? spokenNames(stop.nodes, m_index.tables()) : numbers;
    const bool begins = stop.kind == BandStop::Kind::Fault;
    switch (stop.fault) {
        case FaultKind::Cut: {
            if (stop.sides.size() < 2)
                return !begins ? tr("healed") : stop.nodes.size() > 2 ? tr("links cut") : tr("link cut");
            QStringList sizes;
            for (const int size : stop.sides)
                sizes << QString::number(size);
            return tr("Split %1").arg(sizes.join(QStringLiteral(" | ")));
        }
        case FaultKind::Dead:
            return (begins ? tr("%1 crashed") : tr("%1 back")).arg(nodes);
        case FaultKind::Frozen:
            return (begins ? tr("%1 frozen") : tr("%1 goes on")).arg(nodes);
        case FaultKind::Slow:
            return begins ? tr("%1 slow").arg(nodes) : tr("mended");
        case FaultKind::Disk:
            return begins ? tr("disk of %1").arg(nodes) : tr("mended");
        case FaultKind::Clock:
            return begins ? tr("clock of %1").arg(nodes) : tr("mended");
        case FaultKind::Hold:
            return begins ? tr("messages held") : tr("released");
        case FaultKind::Delay:
        case FaultKind::Clog:
            return begins ? tr("slow link") : tr("mended");
    }
    return {};
}

/// In brief the name stands alone: the symbol tells the fault.
QString TimeBand::clientWords(const BandStop& stop, bool isBrief) const {
    if (stop.client.empty()) return tr("connection broken");
    const QString who = listedName(m_clients ? m_clients->requests.presentName(stop.client, stop.seq) : stop.client);
    if (isBrief) return who;
    switch (stop.clientFault) {
        case BandStop::ClientFault::Broken:
            return tr("%1: connection broken", "a client").arg(who);
        case BandStop::ClientFault::Cut:
            return tr("%1 cut off", "a client").arg(who);
        case BandStop::ClientFault::Delayed:
            return tr("%1 delayed", "a client").arg(who);
        case BandStop::ClientFault::Frozen:
            return tr("%1 frozen").arg(who);
        case BandStop::ClientFault::Dead:
            return tr("%1 crashed").arg(who);
        case BandStop::ClientFault::Mended:
            return tr("%1 back", "a client").arg(who);
    }
    return {};
}

QString TimeBand::expiryWords(const BandStop& stop, bool isBrief) const {
    const SessionId session = std::get<trace::SessionExpired>(m_index.records().at(stop.seq).event).session;
    if (stop.count > 1 || !m_clients || m_clients->requests.nameOf(session).empty())
        return tr("%n session(s) lost", nullptr, stop.count);
    const QString who = listedName(session, m_clients->requests);
    return isBrief ? who : tr("%1: session lost", "a client").arg(who);
}

QString TimeBand::wordsOf(const BandStop& stop, bool isBrief) const {
    switch (stop.kind) {
        case BandStop::Kind::Decided:
            return decisionWords(stop);
        case BandStop::Kind::Stranded:
            return tr("no quorum");
        case BandStop::Kind::Refused:
            return stop.count > 1 ? tr("%n refused", nullptr, stop.count) : tr("refused");
        case BandStop::Kind::Unknown:
            return tr("no answer");
        case BandStop::Kind::Expired:
            return expiryWords(stop, isBrief);
        case BandStop::Kind::Client:
            return clientWords(stop, isBrief);
        case BandStop::Kind::Fault:
        case BandStop::Kind::Mended:
            return faultWords(stop, isBrief);
        case BandStop::Kind::Leader:
        case BandStop::Kind::Held:
            break;
    }
    return {};
}

QString TimeBand::reignWords(const Reign& reign) const {
    if (m_index.setting().protocol == Protocol::Paxos)
        return reign.ballot ? tr("ballot %1").arg(spelt(reign.ballot)) : tr("no ballot yet");
    if (m_index.live().isLeaderless()) return tr("no leader is needed");
    return reign.leader ? tr("node %1 leads, epoch %2").arg(spelt(reign.leader), spelt(reign.epoch)) : tr("no leader");
}

QString TimeBand::tipAt(QPointF point) const {
    const auto at = [](VirtualTime moment) { return spelt(moment); };
    if (const BandStop* mark = markAt(point.x()); mark && point.y() < rows().bar.top())
        return tr("%1, at %2").arg(wordsOf(*mark), at(mark->at));
    if (!holders().empty()) return tr("Who took the lock for its own. Where two bars overlap, one of them was wrong.");
    const Reign* reign = reignAt(point);
    if (!reign) return {};
    return tr("%1, since %2").arg(reignWords(*reign), at(m_band.stops()[reign->stop].at)) + u'\n' +
           tr("A click goes to this moment, a double click shows all lanes.");
}

}  // namespace qs::app

#include "moc_time_band.cpp"
