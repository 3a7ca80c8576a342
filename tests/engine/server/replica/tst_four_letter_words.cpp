// Tests a replica's responses to four-letter words, without sockets. The responses use the format of Apache ZooKeeper
// 3.8.0. tests/interop/test_four_letter_words.py compares the two servers.
#include <QTest>

#include <regex>

#include "tests/engine/server/replica/single_server.h"

namespace tst_four_letter_words {

using namespace qs;
using namespace qs::replica;

namespace {

using std::string;

tree::CreateRequest create(const string& path, bool ephemeral = false) {
    tree::CreateRequest out;
    out.path = path;
    out.acl = *tree::openAcl();
    out.flags = ephemeral ? 1 : 0;
    return out;
}

/// Opens two sessions: one with a timeout of 10 s, an ephemeral and three watches, and one with a timeout of 4 s and
/// one watch.
std::pair<ConnectionId, ConnectionId> populate(Server& server) {
    const ConnectionId a = server.client(10000);
    server.sendRequest(a, 1, create("/a"));
    server.sendRequest(a, 2, create("/a/e", true));
    server.sendRequest(a, 3, codec::GetDataRequest{"/a", true});
    server.sendRequest(a, 4, codec::ExistsRequest{"/none", true});
    server.sendRequest(a, 5, codec::GetChildrenRequest{"/a", true});
    server.at(500ms);
    const ConnectionId b = server.client(4000);
    server.sendRequest(b, 1, codec::GetDataRequest{"/a", true});
    return {a, b};
}

string lineOf(const string& text, const string& begin) {
    const auto at = text.find(begin);
    return at == string::npos ? "" : text.substr(at, text.find('\n', at) - at);
}

}  // namespace

// Compares two texts; a failure prints both.
#define SAME(got, want) QCOMPARE(QString::fromStdString(got), QString::fromStdString(want))

class TestFourLetterWords : public QObject {
    Q_OBJECT

private slots:
    void respondsToSimpleCommands() {
        Server server;
        SAME(server.word("ruok"), "imok");
        SAME(server.word("isro"), "rw");
        SAME(server.word("gtmk"), "306");
    }

    void readsTraceMaskAfterCommand() {
        Server server;
        const ConnectionId slow = server.open();
        server.send(slow, string("stmk\0\0\0\0\0\0", 10));
        QVERIFY(!server.closed(slow));

        server.send(slow, "\1\2");
        QVERIFY(server.closed(slow));

        SAME(server.received(slow), "258");
        SAME(server.word("gtmk"), "258");
    }

    void rejectsCommandsNotInWhitelist() {
        ReplicaConfig config = standalone();
        config.fourLetterWordWhitelist = {"ruok", "gtmk"};
        Server server(config);
        SAME(server.word("ruok"), "imok");
        for (const string word : {"conf", "envi", "crst", "mntr"})
            SAME(server.word(word), word + " is not executed because it is not in the whitelist.\n");
        SAME(server.word(string("stmk\0\0\0\0\0\0\1\2", 12)),
             "stmk is not executed because it is not in the whitelist.\n");
        SAME(server.word("gtmk"), "306");
        SAME(server.word("nope"), "");  // the server reads this as an oversized frame length
    }

    void respondsWithoutLeader() {
        Server server(memberOf(3));
        const string refusal = "This ZooKeeper instance is not currently serving requests\n";
        for (const char* word :
             {"srvr", "stat", "mntr", "conf", "cons", "crst", "srst", "dirs", "dump", "wchs", "wchc", "wchp"})
            SAME(server.word(word), refusal);
        SAME(server.word("hash"), refusal.substr(0, refusal.size() - 1));
        SAME(server.word("ruok"), "imok");
        SAME(server.word("isro"), "null");
        SAME(server.word("gtmk"), "306");
        QVERIFY(server.word("envi").starts_with("Environment:\nzookeeper.version=3.8.6-quorumscope"));
    }

    void respondsInReadOnlyMode() {
        ReplicaConfig config = memberOf(3);
        config.readOnlyMode = true;
        Server server(config);
        server.feed(zab::Input{zab::TimerFired{TimerKind::ReadOnlyWait}});
        SAME(server.word("isro"), "ro");
        const string srvr = server.word("srvr");
        QVERIFY2(srvr.find("UTC\nREAD-ONLY mode; serving only read-only clients\nLatency") != string::npos,
                 srvr.c_str());
        const string mntr = server.word("mntr");
        SAME(lineOf(mntr, "zk_server_state"), "zk_server_state\tread-only");
        SAME(lineOf(mntr, "zk_peer_state"), "zk_peer_state\tlooking");
        const string dump = server.word("dump");
        QVERIFY2(dump.starts_with("SessionTracker dump:\nLocal Session Sets (0)/(0):\nGlobal Sessions(0):\n"),
                 dump.c_str());
    }

    void listsConnections() {
        Server server;
        populate(server);
        server.at(700ms);
        const string cons = server.word("cons");
        const std::regex shape(
            " /"
            "10\\.0\\.0\\.7:4001\\[1\\]\\(queued=0,recved=6,sent=6,sid=0x1[0-9a-f]+,lop=GETC,est=1795564800000,to="
            "10000,"
            "lcxid=0x5,lzxid=0x100000003,lresp=0,llat=0,minlat=0,avglat=0,maxlat=0\\)\n"
            " /"
            "10\\.0\\.0\\.7:4002\\[1\\]\\(queued=0,recved=2,sent=2,sid=0x1[0-9a-f]+,lop=GETD,est=1795564800500,to=4000,"
            "lcxid=0x1,lzxid=0x100000004,lresp=500,llat=0,minlat=0,avglat=0,maxlat=0\\)\n"
            " /10\\.0\\.0\\.7:4003\\[0\\]\\(queued=0,recved=1,sent=0\\)\n\n");
        QVERIFY2(std::regex_match(cons, shape), cons.c_str());
        const string stat = server.word("stat");
        QVERIFY2(stat.find("\nClients:\n /10.0.0.7:4001[1](queued=0,recved=6,sent=6)\n") != string::npos, stat.c_str());
        SAME(lineOf(stat, "Connections"), "Connections: 3");
    }

    void reportsLastOperationOfConnection() {
        Server server;
        const ConnectionId a = server.client(10000);
        const auto lop = [&] {
            const string cons = server.word("cons");
            std::smatch found;
            return std::regex_search(cons, found, std::regex("lop=(\\w+),")) ? found[1].str() : "none";
        };
        SAME(lop(), "SESS");
        const std::pair<codec::Request, const char*> requests[] = {
            {create("/a"), "CREA"},
            {create("/a"), "NA"},  // fails because /a exists
            {codec::ExistsRequest{"/a"}, "EXIS"},
            {codec::GetDataRequest{"/none"}, "GETD"},
            {tree::SetDataRequest{"/a", {}}, "SETD"},
            {codec::GetAclRequest{"/a"}, "GETA"},
            {codec::GetChildrenRequest{"/"}, "GETC"},
            {codec::SyncRequest{"/"}, "SYNC"},
            {codec::AddWatchRequest{"/a", 0}, "ADDW"},
            {codec::RemoveWatchesRequest{"/a", 3}, "REMW"},
            {codec::WhoAmIRequest{}, "HOMI"},
            {codec::GetAllChildrenNumberRequest{"/"}, "GETACN"},
            {codec::GetEphemeralsRequest{"/"}, "GETE"},
            {tree::MultiRequest{}, "MULT"},
            {tree::DeleteRequest{"/a"}, "DELE"},
        };
        std::int32_t xid = 0;
        for (const auto& [request, name] : requests) {
            server.sendRequest(a, ++xid, request);
            SAME(lop(), name);
        }
        server.sendRequest(a, codec::XidPing, codec::PingRequest{});
        const string cons = server.word("cons");
        QVERIFY2(cons.find("lop=PING,") != string::npos, cons.c_str());
        QVERIFY2(cons.find(",lcxid=0xf,") != string::npos, cons.c_str());
    }

    void tracksReadAndUpdateLatencySeparately() {
        Server server;
        const auto [a, b] = populate(server);
        server.sendRequest(a, 6, codec::SyncRequest{"/"});
        server.sendRequest(b, codec::XidPing, codec::PingRequest{});
        server.sendRequest(b, codec::XidAuth, codec::AuthRequest{0, "sasl", {}});
        const string mntr = server.word("mntr");
        SAME(lineOf(mntr, "zk_cnt_updatelatency"), "zk_cnt_updatelatency\t4");  // two sessions and two znodes
        SAME(lineOf(mntr, "zk_cnt_readlatency"), "zk_cnt_readlatency\t6");
        SAME(lineOf(mntr, "zk_avg_readlatency"), "zk_avg_readlatency\t0.0");
        SAME(lineOf(mntr, "zk_auth_failed_count"), "zk_auth_failed_count\t1");
    }

    void crstResetsConnectionStats() {
        Server server;
        populate(server);
        SAME(server.word("crst"), "Connection stats reset.\n");
        const string cons = server.word("cons");
        const std::regex shape(
            "(recved=0,sent=0,sid=0x[0-9a-f]+,lop=NA,est=\\d+,to=\\d+,lzxid=0xffffffffffffffff,"
            "lresp=0,llat=0,minlat=0,avglat=0,maxlat=0\\))");
        QCOMPARE(std::distance(std::sregex_iterator(cons.begin(), cons.end(), shape), std::sregex_iterator()), 2);
        QVERIFY(lineOf(server.word("srvr"), "Received") != "Received: 1");  // crst keeps the server's counters
    }

    void srstResetsServerStats() {
        Server server;
        populate(server);
        QVERIFY(server.word("mntr").find("zk_connection_request_count\t2\n") != string::npos);

        SAME(server.word("srst"), "Server stats reset.\n");
        const string srvr = server.word("srvr");
        SAME(lineOf(srvr, "Received"), "Received: 1");
        SAME(lineOf(srvr, "Sent"), "Sent: 1");
        SAME(lineOf(srvr, "Latency"), "Latency min/avg/max: 0/0.0/0");
        const string mntr = server.word("mntr");
        SAME(lineOf(mntr, "zk_connection_request_count"), "zk_connection_request_count\t0");
        SAME(lineOf(mntr, "zk_bytes_received_count"), "zk_bytes_received_count\t8");
        SAME(lineOf(mntr, "zk_last_client_response_size"), "zk_last_client_response_size\t-1");
        QVERIFY(server.word("cons").find("recved=6,") != string::npos);  // srst keeps the connections' counters
    }

    /// The server is a leader without followers, not a standalone server. A proposal consists of a 32-byte header, the
    /// record and a 12-byte digest. The proposal for a failed request has no digest.
    void reportsProposalSizes() {
        Server server(memberOf(1));
        SAME(lineOf(server.word("srvr"), "Proposal"), "Proposal sizes last/min/max: -1/-1/-1");
        const ConnectionId a = server.client(10000);
        SAME(lineOf(server.word("stat"), "Proposal"), "Proposal sizes last/min/max: 48/48/48");
        server.sendRequest(a, 1, tree::DeleteRequest{"/none"});
        SAME(lineOf(server.word("srvr"), "Proposal"), "Proposal sizes last/min/max: 36/36/48");
        const string mntr = server.word("mntr");
        SAME(lineOf(mntr, "zk_proposal_count"), "zk_proposal_count\t2");
        SAME(lineOf(mntr, "zk_commit_count"), "zk_commit_count\t2");
        SAME(lineOf(mntr, "zk_min_proposal_size"), "zk_min_proposal_size\t36");
        SAME(lineOf(mntr, "zk_peer_state"), "zk_peer_state\tleading - broadcast");
        SAME(lineOf(mntr, "zk_digest_mismatches_count"), "zk_digest_mismatches_count\t0");
        server.word("srst");
        SAME(lineOf(server.word("srvr"), "Proposal"), "Proposal sizes last/min/max: -1/-1/-1");
        SAME(lineOf(Server().word("srvr"), "Proposal"), "");  // a standalone server makes no proposals
    }

    void dumpsSessionsAndEphemerals() {
        Server server;
        populate(server);
        server.at(3s);
        const string dump = server.word("dump");
        const std::regex shape(
            "SessionTracker dump:\n"
            "Session Sets \\(2\\)/\\(2\\):\n"
            "1 expire at Wed Nov 25 00:00:05 UTC 2026:\n\t(0x1[0-9a-f]+)\n"
            "1 expire at Wed Nov 25 00:00:10 UTC 2026:\n\t(0x1[0-9a-f]+)\n"
            "ephemeral nodes dump:\n"
            "Sessions with Ephemerals \\(1\\):\n\\2:\n\t/a/e\n"
            "Connections dump:\n"
            "Connections Sets \\(3\\)/\\(3\\):\n"
            "1 expire at Wed Nov 25 00:00:05 UTC 2026:\n\tip: /10\\.0\\.0\\.7:4002 sessionId: \\1\n"
            "1 expire at Wed Nov 25 00:00:10 UTC 2026:\n\tip: /10\\.0\\.0\\.7:4001 sessionId: \\2\n"
            "1 expire at Wed Nov 25 00:00:13 UTC 2026:\n\tip: /10\\.0\\.0\\.7:4003 sessionId: 0x0\n");
        QVERIFY2(std::regex_match(dump, shape), dump.c_str());
    }

    void formatsCalendarDates_data() {
        QTest::addColumn<qint64>("ms");
        QTest::addColumn<QString>("want");
        QTest::addRow("1970") << qint64{0} << "Thu Jan 01 00:00:10 UTC 1970";
        QTest::addRow("leap day") << qint64{951782400000} << "Tue Feb 29 00:00:10 UTC 2000";
        QTest::addRow("after a leap day") << qint64{951868800000} << "Wed Mar 01 00:00:10 UTC 2000";
        QTest::addRow("end of a year") << qint64{1735689595000} << "Wed Jan 01 00:00:05 UTC 2025";
        QTest::addRow("not a leap year") << qint64{4107542390000} << "Mon Mar 01 00:00:00 UTC 2100";
    }
    void formatsCalendarDates() {
        QFETCH(qint64, ms);
        QFETCH(QString, want);
        ReplicaConfig config = standalone();
        config.clockOriginMs = ms;
        Server server(config);
        const string dump = server.word("dump");
        QVERIFY2(dump.find("1 expire at " + want.toStdString() + ":\n\tip: ") != string::npos, dump.c_str());
    }

    void listsWatches() {
        Server server;
        const auto [a, b] = populate(server);
        SAME(server.word("wchs"), "2 connections watching 2 paths\nTotal watches:3\n");
        const std::regex byConnection("(0x1[0-9a-f]+)\n\t/a\n\t/none\n(0x1[0-9a-f]+)\n\t/a\n\n");
        const std::regex byPath("/a\n\t(0x1[0-9a-f]+)\n\t(0x1[0-9a-f]+)\n/none\n\t\\1\n\n");
        QVERIFY(std::regex_match(server.word("wchc"), byConnection));
        QVERIFY(std::regex_match(server.word("wchp"), byPath));

        server.feed(ClientClosed{a});
        SAME(server.word("wchs"), "1 connections watching 1 paths\nTotal watches:1\n");
        server.sendRequest(b, 2, tree::SetDataRequest{"/a", {}});
        SAME(server.word("wchs"), "0 connections watching 0 paths\nTotal watches:0\n");
        SAME(server.word("wchc"), "\n");
    }

    void watchersAreCountedByEvent() {
        Server server(memberOf(1));
        const auto [a, b] = populate(server);
        server.sendRequest(b, 2, tree::SetDataRequest{"/a", {}});  // both watch it
        server.sendRequest(b, 3, create("/a/c"));                  // one watches its parent
        server.sendRequest(b, 4, create("/a/d"));                  // no watchers
        const string mntr = server.word("mntr");
        SAME(lineOf(mntr, "zk_max_node_changed_watch_count"), "zk_max_node_changed_watch_count\t2");
        SAME(lineOf(mntr, "zk_cnt_node_changed_watch_count"), "zk_cnt_node_changed_watch_count\t1");
        SAME(lineOf(mntr, "zk_sum_node_children_watch_count"), "zk_sum_node_children_watch_count\t1");
        SAME(lineOf(mntr, "zk_cnt_node_created_watch_count"), "zk_cnt_node_created_watch_count\t0");
        SAME(lineOf(mntr, "zk_watch_bytes"), "zk_watch_bytes\t90");  // a 16-byte header, 8 bytes, and the path
        SAME(lineOf(mntr, "zk_cnt_election_time"), "zk_cnt_election_time\t1");
        SAME(lineOf(mntr, "zk_cnt_unavailable_time"), "zk_cnt_unavailable_time\t1");
    }

    void hashListsDigestHistory() {
        Server server;
        const ConnectionId a = server.client(10000);  // creating the session is transaction 1
        SAME(server.word("hash"), "");
        for (std::int32_t i = 1; i <= 300; ++i)
            server.sendRequest(a, i, create("/n" + std::to_string(i)));
        const string hash = server.word("hash");
        const std::regex shape("100000080: \\d+\n100000100: \\d+\n");
        QVERIFY2(std::regex_match(hash, shape), hash.c_str());
    }

    void respondsWithoutProcessEnvironment() {
        Server server;
        SAME(server.word("dirs"), "datadir_size: 0\nlogdir_size: 0\n");
        const string conf = server.word("conf");
        SAME(conf,
             "secureClientPort=-1\ndataDirSize=0\ndataLogSize=0\ntickTime=500\nminSessionTimeout=1000\n"
             "maxSessionTimeout=10000\nclientPortListenBacklog=-1\nserverId=1\n");
        const string envi = server.word("envi");
        QVERIFY(std::regex_match(envi, std::regex("Environment:\nzookeeper\\.version=3\\.8\\.6-quorumscope-.*\n")));
        QVERIFY(server.word("mntr").find("descriptor") == string::npos);
    }

    void reportsProcessEnvironment() {
        const string unlisted = Server(memberOf(1, 1)).word("conf");
        SAME(unlisted.substr(unlisted.find("membership")),
             "membership: \nserver.1=participant\nserver.2=observer\nversion=0");
        ReplicaConfig listed = memberOf(1);
        listed.peer.ensemble = zab::parseEnsemble("server.1=h:2888:3888:participant\nversion=0");
        Server server(listed);
        server.environment.clientPort = 2181;
        server.environment.quorumPort = 2888;
        server.environment.electionPort = 3888;
        server.environment.maxClientConnections = 60;
        server.environment.dataDir = "/d/version-2";
        server.environment.dataLogDir = "/l/version-2";
        server.environment.dataDirBytes = 7;
        server.environment.logDirBytes = 8;
        server.environment.environmentProperties = {{"host.name", "h"}, {"os.name", "Linux"}};
        server.environment.openDescriptorCount = 12;
        server.environment.maxDescriptorCount = 1024;
        server.environment.logSyncTimes.emplace().add(7);
        server.environment.connectionsRefused = 3;
        SAME(server.word("conf"),
             "clientPort=2181\nsecureClientPort=-1\ndataDir=/d/version-2\ndataDirSize=7\ndataLogDir=/l/version-2\n"
             "dataLogSize=8\ntickTime=500\nmaxClientCnxns=60\nminSessionTimeout=1000\nmaxSessionTimeout=10000\n"
             "clientPortListenBacklog=-1\nserverId=1\ninitLimit=10\nsyncLimit=4\nelectionAlg=3\nelectionPort=3888\n"
             "quorumPort=2888\npeerType=0\nmembership: \nserver.1=h:2888:3888:participant\nversion=0");
        SAME(server.word("dirs"), "datadir_size: 7\nlogdir_size: 8\n");
        QVERIFY(server.word("envi").ends_with("\nhost.name=h\nos.name=Linux\n"));

        SAME(lineOf(server.word("mntr"), "zk_avg_fsynctime"), "zk_avg_fsynctime\t7.0");
        SAME(lineOf(server.word("mntr"), "zk_connection_rejected"), "zk_connection_rejected\t3");
        SAME(server.word("srst"), "Server stats reset.\n");
        const std::string start = server.word("mntr").substr(0, 2048);  // Common monitors read no further.
        QVERIFY(start.contains("zk_open_file_descriptor_count\t12\nzk_max_file_descriptor_count\t1024\n"));
    }
};

QTEST_APPLESS_MAIN(TestFourLetterWords)

}  // namespace tst_four_letter_words

#include "tst_four_letter_words.moc"
