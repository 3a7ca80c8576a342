// The Start tab. It offers lessons and demos, a simulated ensemble, a local cluster and recent files. The page only
// emits signals and performs no actions itself.
#pragma once

#include <QScrollArea>

#include "app/ui/widgets/searchable.h"
#include "app/workspaces/start/start_page_content.h"
#include "engine/base/protocol.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace qs::app {

class StartPageCard;
class EntryList;
class StartEntryModel;
class PageButton;
class SearchField;

class StartPage : public QScrollArea, public Searchable {
    Q_OBJECT
public:
    explicit StartPage(const StartPageContent& content, QWidget* parent = nullptr);

    /// Replaces the content and clears the search.
    void setContent(const StartPageContent& content);
    /// Lists the names of the local clusters that are running.
    void setRunningClusters(const QStringList& names);
    /// Moves focus to the search field.
    void focusSearchField() override;
    /// Opens the selected search result. Does nothing if there is no search.
    void openSearchResult();

signals:
    void scenarioSelected(const QString& file);
    void fileSelected(const QString& path);
    /// Requests a simulated ensemble with this many voters and default settings.
    void ensembleRequested(int voters, qs::Protocol protocol);
    /// Requests a Paxos ensemble with separate proposers, acceptors and learners.
    void paxosEnsembleRequested();
    void customEnsembleRequested();
    /// Requests a local cluster of three servers with default settings.
    void localClusterRequested();
    void customClusterRequested();
    /// Requests the Clusters tab.
    void clustersRequested();
    /// Requests the Compare tab.
    void comparisonRequested();
    /// Requests a connection to an external ensemble.
    void connectRequested();
    void openFileRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    StartPageCard* createLearnCard();
    /// Creates the button that switches the list to demos or to lessons.
    QPushButton* createCategoryButton(bool demos);
    StartPageCard* createSimulateCard();
    StartPageCard* createCompareCard();
    StartPageCard* createServersCard();
    QWidget* createRecentFilesRow(const QList<RecentFileEntry>& files);
    void search(const QString& text);
    void updateLearnCard();
    void updateSpacing();

    StartEntryModel* m_entries;
    SearchField* m_search;
    EntryList* m_list;
    QLabel* m_emptyLabel;  ///< Replaces the list when it is empty.
    QWidget* m_files;      ///< The row of recent files.
    PageButton* m_runningClusters = nullptr;
    QList<StartPageCard*> m_cards;
    QLabel* m_faultToleranceLabel;          ///< Hidden if the page is very short.
    QList<QPushButton*> m_categoryButtons;  ///< Lessons, then demos.
    QBoxLayout* m_column;                   ///< The search field, cards and recent files.
    QBoxLayout* m_right;                    ///< The right column of cards.
};

}  // namespace qs::app
