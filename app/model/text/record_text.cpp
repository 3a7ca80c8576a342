#include "app/model/text/record_text.h"

#include "app/common/strings/to_qstring.h"
#include "app/common/strings/translation.h"
#include "app/model/clients/client_info.h"
#include "app/model/store/command_sink.h"
#include "app/model/text/protocol_presenter.h"
#include "engine/trace/text/describe.h"

namespace qs::model {

namespace {

/// Customizes record descriptions for the GUI by using client names and shortening long commands.
class GuiPresentation : public trace::DescriptionContext {
public:
    GuiPresentation(const ClientInfo* clients, std::uint64_t seq) : m_clients(clients), m_seq(seq) {}

    std::string clientNameOf(SessionId session) const override {
        return m_clients && session ? clientName(session, m_clients->requests).toStdString() : std::string();
    }
    SessionId sessionOf(ConnectionId connection) const override {
        const analysis::ConnectionSpan* span = m_clients ? m_clients->sessions.connection(connection) : nullptr;
        return span ? span->session : SessionId{};
    }
    std::string currentClientName(const std::string& client) const override {
        return m_clients ? m_clients->requests.directory().currentName(client, m_seq) : client;
    }
    std::string commandDisplayText(const trace::CommandIssued& issued, const trace::Tables& tables) const override {
        const QString brief = elidedCommandText(toQString(tables.text(issued.text)));
        const auto* named = std::get_if<command::NameClient>(tables.command(issued));
        if (!named || !m_clients) return brief.toStdString();

        const std::string before = m_clients->requests.directory().nameAt(currentClientName(named->name), m_seq - 1);
        if (before == named->name) return brief.toStdString();
        return RecordText::tr("%1 (%2 renamed to %3)")
            .arg(brief, toQString(before), toQString(named->name))
            .toStdString();
    }
    bool hasSessions() const override { return !m_clients || m_clients->hasSessions(); }
    bool explainsDiskFaultKeywords() const override { return true; }
    std::string txnPhrase(Zxid id) const override { return txnIdPhrase(id, notation()).toStdString(); }
    std::string txnId(Zxid id) const override { return txnIdText(id, notation()).toStdString(); }

private:
    TxnNotation notation() const {
        return m_clients ? presenterOf(m_clients->protocol()).txnNotation() : TxnNotation::Zxid;
    }

    const ClientInfo* m_clients;  ///< Null if the clients are unknown.
    std::uint64_t m_seq;          ///< Sequence number of the record being described.
};

}  // namespace

QString RecordText::describe(const trace::Record& record, const trace::Tables& tables, const ClientInfo* clients) {
    return translated(trace::describe(record, tables, GuiPresentation(clients, record.seq)));
}

QString RecordText::describe(const trace::MessageSent& message, const trace::Tables& tables) {
    return translated(trace::describeMessage(message, tables, GuiPresentation(nullptr, 0)));
}

QString RecordText::describeLine(const trace::Record& record, const trace::Tables& tables, const ClientInfo* clients) {
    return translated(trace::describeLine(record, tables, GuiPresentation(clients, record.seq)));
}

}  // namespace qs::model
