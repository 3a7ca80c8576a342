// The time band: the story of the run in two lines. Above stand the writes that were decided and the faults, below the
// nodes that led or, where a lock is shown, the clients that held it. A click goes to that moment, the arrow keys go
// from mark to mark. A double click, or Enter, asks for all lanes. The band is painted when the story goes on, not when
// time does.
#pragma once

#include <QLineF>
#include <QWidget>
#include <optional>

#include "app/model/history/trace_index.h"
#include "app/model/store/view_state.h"
#include "app/ui/style/icons.h"
#include "app/ui/style/theme.h"
#include "app/views/history/timeline/band_index.h"
#include "app/views/history/timeline/holder_bars.h"

namespace qs::app {

class TimeBand : public QWidget {
    Q_OBJECT
public:
    TimeBand(const TraceIndex& index, ViewState& state, QWidget* parent = nullptr);

    const BandIndex& band() const { return m_band; }
    /// Lets the band call clients by their present names. Requires: `clients` outlive the band.
    void setClients(const ClientFacts& clients) { m_clients = &clients; }
    /// Lets the band show the clients that held the selected lock, in place of the nodes that led. Requires:
    /// setClients().
    void showHolders(bool on);
    /// The words beside the symbol of a mark.
    QString wordsOf(const BandStop& stop, bool isBrief = false) const;
    /// The bars of the holders, in the order of their tokens; empty: the band shows none.
    std::vector<HolderBar> holders() const;
    /// Horizontal position of the moment in the widget; may lie outside of it.
    double pixelOf(VirtualTime moment) const;

signals:
    void lanesAsked();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;

private:
    /// Heights of the two lines, in pixels.
    struct Rows {
        double marks = 0;  ///< middle of the symbols
        QRectF bar;        ///< the bars, over the whole width
        /// The bars of ballots and of holders, which may overlap: thin ones in two lines.
        QRectF thin(int lane) const;
    };
    Rows rows() const;
    VirtualTime end() const { return m_index.live().now(); }
    /// The place at the left edge. A short story begins there; of a longer one, the newest part is shown.
    double leftPlace() const;
    double toView(double place) const;
    double toPlace(double x) const;
    void takeRecords();
    void readRecords();
    void showCursor();
    void scrollTo(double back);
    void go(const BandStop& stop);
    void goBy(int marks);
    /// The mark whose symbol is at `x`; null: there is none.
    const BandStop* markAt(double x) const;
    QString clientWords(const BandStop& stop, bool isBrief) const;
    QString expiryWords(const BandStop& stop, bool isBrief) const;
    QString decisionWords(const BandStop& stop) const;
    QString faultWords(const BandStop& stop, bool isBrief) const;
    QString tipAt(QPointF point) const;
    QString reignWords(const Reign& reign) const;

    /// A gap in the bars, which stands for a quiet time.
    struct Fold {
        double left = 0;
        double right = 0;
        VirtualTime quiet;
    };
    /// The folds in view, from right to left.
    std::vector<Fold> folds() const;
    /// Right end of the bar.
    double endOf(const Reign& reign) const;
    /// The reign whose bar is at the point; null: there is none.
    const Reign* reignAt(QPointF point) const;
    void paintReigns(QPainter& p, const Theme& theme) const;
    void paintBallots(QPainter& p, const Theme& theme) const;
    void paintHolders(QPainter& p, const Theme& theme, const std::vector<HolderBar>& bars) const;
    void paintThinFolds(QPainter& p, const Theme& theme) const;
    void paintBallot(QPainter& p, const Theme& theme, const Reign& reign) const;
    /// Paints a thin bar with the first of the texts that fits.
    void paintThin(QPainter& p, const QRectF& bar, const QColor& line, const QColor& fill,
                   const QStringList& texts) const;
    void paintReign(QPainter& p, const Theme& theme, const Reign& reign, const std::vector<QLineF>& pieces) const;
    void paintFold(QPainter& p, const Theme& theme, const Fold& fold) const;
    void paintMarks(QPainter& p, const Theme& theme) const;
    void paintSymbol(QPainter& p, const Theme& theme, const BandStop& stop, double x) const;
    void paintCursor(QPainter& p, const Theme& theme) const;

    const TraceIndex& m_index;
    ViewState& m_state;
    BandIndex m_band;
    double m_back = 0;  ///< distance in places between the present and the right end of what is shown
    const ClientFacts* m_clients = nullptr;  ///< null: not known
    bool m_showsHolders = false;
    std::size_t m_stamp = 0;         ///< changes when names, or the bars of other programs, have to be painted again
    bool m_showsFocus = false;       ///< the keyboard came here by a key, not by a click
    std::optional<Cursor> m_before;  ///< the cursor before the last click
};

}  // namespace qs::app
