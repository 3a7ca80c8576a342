// The page with which one begins: questions that a run answers, an ensemble of one's own, real servers, and files. It
// only asks; what is asked for is done by the receivers of its signals.
#pragma once

#include <QScrollArea>

#include "app/ui/widgets/searchable.h"
#include "app/workspaces/start/start_content.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace qs::app {

class Card;
class EntryList;
class EntryModel;
class SearchField;

class StartPage : public QScrollArea, public Searchable {
    Q_OBJECT
public:
    explicit StartPage(const StartContent& content, QWidget* parent = nullptr);

    /// Shows other offers, and ends a search.
    void setContent(const StartContent& content);
    /// Moves the keyboard to the search field.
    void find() override;
    /// Opens the entry that is chosen among those that a search has found. Does nothing without a search.
    void openSearchResult();

signals:
    void questionSelected(const QString& file);
    void fileSelected(const QString& path);
    /// An ensemble of the Lab with so many voters and the usual settings.
    void ensembleRequested(int voters);
    /// An ensemble of Paxos with its three roles apart.
    void paxosRequested();
    void customEnsembleRequested();
    /// Three server processes with the usual settings.
    void localClusterRequested();
    void customClusterRequested();
    /// Two systems beside each other, under the same cut.
    void comparisonRequested();
    /// A look into servers that run already.
    void connectRequested();
    void openRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    Card* createLearnCard();
    /// A button that lists questions of one kind.
    QPushButton* createCategoryButton(bool demos);
    Card* createSimulateCard();
    Card* createCompareCard();
    Card* createServersCard();
    QWidget* createRecentFilesRow(const QList<StartFile>& files);
    void search(const QString& text);
    void updateLearnCard();
    void updateSpacing();

    EntryModel* m_entries;
    SearchField* m_search;
    EntryList* m_list;
    QLabel* m_emptyLabel;  ///< shown in place of the list if a search finds nothing
    QWidget* m_files;      ///< the row with the recent files
    QList<Card*> m_cards;
    QLabel* m_faultToleranceLabel;          ///< how many crashes an ensemble survives; hidden on a very low page
    QList<QPushButton*> m_categoryButtons;  ///< lessons, films
    QBoxLayout* m_column;                   ///< search field, cards and files
    QBoxLayout* m_right;                    ///< the cards at the right
};

}  // namespace qs::app
