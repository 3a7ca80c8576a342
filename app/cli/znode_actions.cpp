#include "app/cli/znode_actions.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QCryptographicHash>
#include <QEventLoop>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>
#include <cstdio>
#include <set>

#include "app/cli/cluster_queries.h"
#include "app/cli/history_output.h"
#include "app/cli/znode_watch.h"
#include "app/client/subtree_walk.h"
#include "app/cluster/daemon/daemon_connection.h"
#include "app/common/process/diagnostic.h"
#include "app/common/process/quit_signals.h"
#include "app/common/strings/plain_error.h"
#include "app/common/strings/to_qstring.h"
#include "app/model/znodes/subtree_import.h"
#include "app/model/znodes/subtree_sizes.h"
#include "engine/base/io/read_file.h"
#include "engine/base/overload.h"
#include "engine/base/text_decoder.h"
#include "engine/client/session/command_adapter.h"

namespace qs::cli {

using namespace Qt::StringLiterals;
using command::ClientRequest;
using command::ClientVerb;
using process::failWith;
using tree::ErrorCode;

namespace {

/// Reads a file, or standard input for "-".
Result<std::string> readInput(const QString& file, std::size_t maxBytes) {
    return file == u"-" ? io::readStandardInput(maxBytes)
                        : io::readFile(file.toStdString(), maxBytes, io::PipePolicy::Allow);
}

void printBytes(QByteArrayView bytes) {
    std::fwrite(bytes.data(), 1, static_cast<std::size_t>(bytes.size()), stdout);
}

/// Gives the file that the shell has opened for `> FILE` the mode of any other export. A file with other contents, such
/// as the log of a job, belongs to its other writers.
Result<void> makeRedirectedOutputPrivate() {
    struct stat output {};
    if (::fstat(STDOUT_FILENO, &output) != 0 || !S_ISREG(output.st_mode)) return {};

    const bool isShared = output.st_size > 0 || (::fcntl(STDOUT_FILENO, F_GETFL) & O_APPEND) != 0;
    if (isShared) return {};
    if (::fchmod(STDOUT_FILENO, S_IRUSR | S_IWUSR) == 0) return {};
    return Error{"standard output", "cannot restrict the file to its owner; name another file"};
}

QJsonArray differencesJson(const model::ImportPlan& plan) {
    QJsonArray out;
    for (const auto& [key, difference] : plan.differences) {
        out.append(QJsonObject{{u"path"_s, toQString(difference.path)},
                               {u"aspect"_s, QLatin1StringView(model::aspectKey(difference.aspect))},
                               {u"isCertain"_s, model::isCertain(difference)},
                               {u"reason"_s, model::causeText(difference)}});
    }
    return out;
}

/// Returns the digest credentials that own the temporary ACLs of an import. They depend only on the file, so a repeated
/// import can finish an interrupted one. Whoever has the file already knows the data that those ACLs protect.
std::string importCredentialsOf(QByteArrayView file) {
    return "quorumscope-importer:" + QCryptographicHash::hash(file, QCryptographicHash::Sha256).toHex().toStdString();
}

/// Returns the fields of a stat, with ZooKeeper's names and in the order of its shell. JSON numbers cannot hold 64
/// bits.
std::vector<std::pair<QString, QJsonValue>> statFields(const tree::Stat& stat) {
    const auto hex = [](auto value) { return u"0x%1"_s.arg(static_cast<quint64>(value), 0, 16); };
    return {{u"czxid"_s, hex(stat.czxid.value)},
            {u"ctime"_s, isoTime(QDateTime::fromMSecsSinceEpoch(stat.ctimeMs))},
            {u"mzxid"_s, hex(stat.mzxid.value)},
            {u"mtime"_s, isoTime(QDateTime::fromMSecsSinceEpoch(stat.mtimeMs))},
            {u"pzxid"_s, hex(stat.pzxid.value)},
            {u"cversion"_s, stat.cversion},
            {u"version"_s, stat.version},
            {u"aversion"_s, stat.aversion},
            {u"ephemeralOwner"_s, hex(stat.ephemeralOwner.value)},
            {u"dataLength"_s, stat.dataLength},
            {u"numChildren"_s, stat.numChildren}};
}

QJsonObject statJson(const tree::Stat& stat) {
    QJsonObject out;
    for (const auto& [name, value] : statFields(stat))
        out.insert(name, value);
    return out;
}

/// What a command reads before it connects.
struct ZnodeInput {
    std::string data;  ///< For `set` and `create`.
    std::vector<std::string> credentials;
    std::shared_ptr<const model::SubtreeFile> subtree;  ///< Only for an import.
};

Result<void> readCredentials(const QString& file, ZnodeInput& out) {
    const auto bytes = readInput(file, io::MaxConfigBytes);
    QS_TRY(bytes);
    const auto text = decodeText(*bytes, file.toStdString());
    QS_TRY(text);

    const std::string& line = out.credentials.emplace_back(text->substr(0, text->find('\n')));
    if (line.ends_with(' ') || line.ends_with('\t') || line.ends_with("\u00a0"))
        process::printDiagnostic(file + u": the line ends with white space, which is part of the password"_s);
    if (line.contains(':')) return {};
    return fileError(file, u"expected USER:PASSWORD"_s);
}

Result<void> readData(const DataArgument& data, ZnodeInput& out) {
    constexpr std::size_t MaxDataBytes = 16UZ << 20U;
    const Result<std::string> bytes =
        data.file.isEmpty() ? data.text.toStdString() : readInput(data.file, MaxDataBytes);
    QS_TRY(bytes);

    out.data = *bytes;
    return {};
}

Result<void> readSubtree(const ImportZnodes& options, ZnodeInput& out) {
    const auto bytes = readInput(options.file, model::MaxSubtreeFileBytes);
    QS_TRY(bytes);
    const auto text = decodeText(*bytes, options.file.toStdString());
    QS_TRY(text);

    auto subtree = model::parseSubtree(QByteArray::fromRawData(text->data(), std::ssize(*text)));
    if (!subtree) return fileError(options.file, toQString(subtree.error().message()));
    out.subtree = std::make_shared<model::SubtreeFile>(std::move(subtree).value());

    const auto isRestricted = [](const model::SubtreeZnode& znode) { return znode.acl != tree::openAcl(); };
    if (options.overwrites || std::ranges::any_of(out.subtree->znodes, isRestricted))
        out.credentials.push_back(importCredentialsOf(*bytes));
    return {};
}

Result<ZnodeInput> readZnodeInput(const ZnodeOptions& options) {
    ZnodeInput out;
    if (!options.authFile.isEmpty()) QS_TRY(readCredentials(options.authFile, out));

    if (const auto* set = std::get_if<SetZnode>(&options.action)) QS_TRY(readData(set->data, out));
    if (const auto* create = std::get_if<CreateZnode>(&options.action)) QS_TRY(readData(create->data, out));
    if (const auto* load = std::get_if<ImportZnodes>(&options.action)) QS_TRY(readSubtree(*load, out));
    return out;
}

/// Returns true if `ensemble` is the name of a running cluster that has no quorum.
bool isClusterWithoutQuorum(const QString& ensemble) {
    if (!cluster::Cluster::nameError(ensemble).isEmpty()) return false;
    const auto cluster = cluster::Cluster::open(ensemble);
    return cluster && cluster::readClusterStatus(*cluster, cluster::DaemonConnection::DefaultTimeoutMs).lacksQuorum();
}

/// Runs any subcommand except `watch`, and sends one request at a time.
class ZnodeCommand {
public:
    ZnodeCommand(const client::ConnectString& ensemble, const ZnodeOptions& options, const ZnodeInput& input)
        : m_client(ensemble),
          m_options(options),
          m_input(input),
          m_path(options.path.isEmpty() && input.subtree ? input.subtree->rootPath : options.path.toStdString()) {}

    int run() {
        for (const std::string& credentials : m_input.credentials) {
            ClientRequest request = requestFor(ClientVerb::Auth);
            request.data = credentials;
            if (const auto response = send(request); !response) return refuse(response.error());
        }

        if (const auto* save = std::get_if<ExportZnodes>(&m_options.action)) return exportZnodes(*save);
        return process::exitCodeOf(act(m_options.action), process::ExitRefused);
    }

private:
    static int refuse(const Error& error) { return failWith(error, process::ExitRefused); }

    Result<void> act(const ZnodeAction& action) {
        if (const auto* options = std::get_if<ListZnodes>(&action)) return list(*options);
        if (const auto* options = std::get_if<CreateZnode>(&action)) return create(*options);
        if (const auto* options = std::get_if<DeleteZnode>(&action)) return remove(*options);
        if (const auto* options = std::get_if<ImportZnodes>(&action)) return importZnodes(*options);
        if (const auto* options = std::get_if<SetZnode>(&action)) return access(ClientVerb::Set, options->version);
        return access(isOneOf<GetZnode>(action) ? ClientVerb::Get : ClientVerb::Exists);
    }

    ClientRequest requestFor(ClientVerb verb, int version = AnyZnodeVersion) const {
        ClientRequest out;
        out.verb = verb;
        out.path = m_path;
        out.data = m_input.data;
        out.version = version;
        return out;
    }

    model::EnsembleAccess ensembleAccess() const { return {.isTraced = false, .hasChroot = m_client.hasChroot()}; }

    client::Response exchange(const client::Request& request) {
        QEventLoop loop;
        client::Response out;
        m_client.sendRequest(request, &loop, [&](client::Response& response) {
            out = std::move(response);
            loop.quit();
        });
        loop.exec();
        return out;
    }

    /// A response with one of the `tolerated` errors counts as a success.
    Result<client::Response> send(const ClientRequest& request, std::initializer_list<ErrorCode> tolerated = {}) {
        client::Response out = exchange(client::requestOf(request));
        QString problem = client::failureReason(out, request);
        if (problem.isEmpty() || std::ranges::contains(tolerated, out.error)) return out;

        if (m_client.isRefused()) {
            problem += u"; only the window supports SASL, so use 'quorumscope connect ADDRESS'"_s;
        } else if (out.withdrawn) {
            problem += u". "_s + m_client.statusText();
        }
        if (out.withdrawn && isClusterWithoutQuorum(m_options.ensemble))
            problem = u"cluster '%1' has no quorum, or is electing a leader; see 'quorumscope cluster status %1'"_s.arg(
                m_options.ensemble);

        if (out.connectionLoss) problem += u", so the outcome is unknown"_s;
        if (out.error == ErrorCode::BadVersion && request.version >= 0)
            problem = u"the znode does not have version %1"_s.arg(request.version);
        return Error{request.path.empty() ? m_path : request.path, problem.toStdString()};
    }

    Result<tree::Tree> readTree(const model::TreeQuery& query) {
        QEventLoop loop;
        Result<tree::Tree> out = Error{};
        client::remoteTreeReader(m_client)(query, &loop, [&](const Result<tree::Tree>& tree) {
            out = tree;
            loop.quit();
        });
        loop.exec();
        return out;
    }

    /// Reads the subtree at the command's path, which must exist.
    Result<tree::Tree> readExistingTree(model::TreeDetail detail) {
        QS_TRY(send(requestFor(ClientVerb::Exists)));
        auto out = readTree({m_path, {}, detail});
        if (out && !out->find(m_path)) return Error{m_path, "another client has deleted the znode"};
        return out;
    }

    Result<void> execute(const model::WritePlan& plan) {
        for (const ClientRequest& request : plan.requests) {
            const auto response = send(request);
            if (response) continue;

            const bool isPartial = &request != plan.requests.data();
            return plainError(toQString(response.error().message()) +
                              (isPartial ? u"; the earlier changes have been applied"_s : QString()));
        }
        return {};
    }

    void printJson(const QJsonValue& json) const {
        if (m_options.printsJson) cli::printJson(json);
    }

    /// Runs `get`, `set` or `stat`.
    Result<void> access(ClientVerb verb, int version = AnyZnodeVersion) {
        const auto response = send(requestFor(verb, version));
        QS_TRY(response);

        QJsonObject json{{u"path"_s, toQString(m_path)}, {u"stat"_s, statJson(response->stat)}};
        if (verb == ClientVerb::Get)
            json.insert(u"data"_s, model::dataJson(response->isDataNull ? tree::Data() : tree::Data(response->data)));
        printJson(json);

        if (m_options.printsJson) return {};
        if (verb == ClientVerb::Get) printBytes(response->data);
        if (verb != ClientVerb::Exists) return {};
        for (const auto& [name, value] : statFields(response->stat))
            printLine(name + u" = "_s + value.toVariant().toString());
        return {};
    }

    Result<model::SubtreeSizes> measure() {
        QS_TRY(send(requestFor(ClientVerb::Exists)));
        model::SubtreeSizes out;
        QEventLoop loop;
        QString problem;
        const client::SubtreeWalk walk(m_client, m_path, {.skipsProtectedZnodes = true});
        QObject::connect(
            &walk, &model::ZnodeWalk::znodeVisited,
            [&](const std::string& path, const tree::Znode& znode, qint64 length) { out.add(path, znode, length); });
        QObject::connect(&walk, &model::ZnodeWalk::finished, [&](const QString& text) {
            problem = text;
            loop.quit();
        });
        loop.exec();

        if (!problem.isEmpty()) return plainError(problem);
        if (walk.skippedCount() > 0)
            process::printDiagnostic(
                u"The sizes are incomplete, because %1 of the znodes denied access."_s.arg(walk.skippedCount()));
        return out;
    }

    /// Lists the znode itself, and its children or descendants.
    Result<void> listSizes(bool isRecursive) {
        const auto sizes = measure();
        QS_TRY(sizes);

        std::multimap<qint64, std::string, std::greater<>> largestFirst;
        for (const auto& [path, size] : sizes->all())
            if (isRecursive || path == m_path || tree::parentPath(path) == m_path)
                largestFirst.emplace(size.bytes, path);

        QJsonArray json;
        QList<QStringList> table{{u"DESCENDANTS"_s, u"BYTES"_s, u"PATH"_s}};
        for (const auto& [bytes, path] : largestFirst) {
            const model::SubtreeSizes::Size size = *sizes->of(path);
            json << QJsonObject{{u"path"_s, toQString(path)},
                                {u"descendants"_s, size.descendants},
                                {u"bytes"_s, bytes},
                                {u"complete"_s, size.isComplete()}};
            const QString number = size.isComplete() ? u"%1"_s : u">=%1"_s;
            table.append({number.arg(size.descendants), number.arg(bytes), toQString(path)});
        }
        printJson(json);
        if (!m_options.printsJson) printTable(table);
        return {};
    }

    Result<void> list(const ListZnodes& options) {
        if (options.showsSizes) return listSizes(options.isRecursive);

        QStringList names;
        if (options.isRecursive) {
            const auto tree = readExistingTree(model::TreeDetail::Stats);
            QS_TRY(tree);

            for (std::vector<std::string> pending{m_path}; !pending.empty();) {
                const std::string path = std::move(pending.back());
                pending.pop_back();
                names << toQString(path);
                const std::vector<std::string> children = tree->children(path);
                for (auto child = children.rbegin(); child != children.rend(); ++child)
                    pending.push_back(model::childPath(path, *child));
            }
        } else {
            const auto response = send(requestFor(ClientVerb::List));
            QS_TRY(response);
            names = toStringList(response->children);
        }

        printJson(QJsonArray::fromStringList(names));
        if (!m_options.printsJson) std::ranges::for_each(names, printLine);
        return {};
    }

    /// Creates the missing ancestors of the command's path. Existing ones may deny this client all access.
    Result<void> createParents() {
        for (auto end = m_path.find('/', 1); end != std::string::npos; end = m_path.find('/', end + 1)) {
            ClientRequest request;
            request.path = m_path.substr(0, end);
            request.verb = ClientVerb::Exists;
            auto response = send(request, {ErrorCode::NoNode, ErrorCode::NoAuth});

            request.verb = ClientVerb::Create;
            if (response && response->error == ErrorCode::NoNode) response = send(request, {ErrorCode::NodeExists});
            QS_TRY(response);
        }
        return {};
    }

    Result<void> create(const CreateZnode& options) {
        if (options.createsParents) QS_TRY(createParents());

        ClientRequest request = requestFor(ClientVerb::Create);
        request.sequential = options.isSequential;
        request.container = options.isContainer;
        request.ttlMs = options.ttlMs;
        request.acl = options.acl.toStdString();

        const auto response = send(request);
        QS_TRY(response);

        const QString path = toQString(response->path);
        printJson(QJsonObject{{u"path"_s, path}});
        if (!m_options.printsJson) printLine(path);
        return {};
    }

    Result<void> remove(const DeleteZnode& options) {
        model::WritePlan plan{{requestFor(ClientVerb::Delete, options.version)}, 1};
        if (options.isRecursive) {
            if (m_path == "/" || model::isReservedPath(m_path)) return Error{m_path, "this znode cannot be deleted"};
            const auto tree = readExistingTree(model::TreeDetail::Stats);
            QS_TRY(tree);
            plan = model::planDeletion(*tree, {m_path});
        }

        QS_TRY(execute(plan));
        printJson(QJsonObject{{u"deleted"_s, plan.deleteCount}});
        return {};
    }

    int exportZnodes(const ExportZnodes& options) {
        const auto tree = readExistingTree(model::TreeDetail::Everything);
        if (!tree) return refuse(tree.error());
        const auto subtree = model::exportSubtree(*tree, m_path, ensembleAccess());
        if (!subtree) return refuse(subtree.error());

        // By default, an incomplete export must not replace a complete one.
        const bool isComplete = subtree->unreadablePaths.empty();
        std::ranges::for_each(model::unreadableLines(*subtree), process::printDiagnostic);
        if (!isComplete && !options.skipsUnreadable)
            return failWith("nothing was exported; add --auth, or --skip-unreadable to export the rest",
                            process::ExitRefused);

        const auto bytes = model::serializeSubtree(*subtree);
        if (!bytes) return refuse(bytes.error());
        if (const auto error = writeExport(options.file, *bytes).failure()) return failWith(*error);

        std::ranges::for_each(model::uncheckedLines(*subtree), process::printDiagnostic);
        if (isComplete) return 0;
        return failWith("the export omits the znodes listed above, and their descendants", process::ExitRefused);
    }

    static Result<void> writeExport(const QString& file, const QByteArray& bytes) {
        if (!file.isEmpty() && file != u"-") return model::saveExport(file, bytes);

        QS_TRY(makeRedirectedOutputPrivate());
        printBytes(bytes);
        return {};
    }

    Result<void> importZnodes(const ImportZnodes& options) {
        if (ensembleAccess().reserves(m_path)) return Error{m_path, "/zookeeper is reserved for the server"};
        QS_TRY(createParents());

        std::set<std::string_view> paths;
        for (const model::SubtreeZnode& znode : m_input.subtree->znodes)
            paths.insert(znode.path);
        const auto isInFile = [&](const std::string& path) {
            return paths.contains(model::relativePath(m_path, path));
        };
        const auto tree = readTree({m_path, isInFile});
        QS_TRY(tree);

        model::SubtreeImport copy(m_input.subtree, *tree,
                                  {.target = m_path, .access = ensembleAccess(), .overwrites = options.overwrites});
        announceSequenceIncrease(copy.plan());
        runImport(copy);
        printImportResult(copy);
        if (copy.plan().differences.empty()) return {};
        return Error{m_path, "the copy is not faithful; see the list of differences"};
    }

    static void announceSequenceIncrease(const model::ImportPlan& plan) {
        const std::uint64_t count = plan.sequenceIncrease;
        if (count == 0) return;
        process::printDiagnostic(
            u"to raise the sequence counters, the import creates and deletes temporary children (%1 in all); recursive watches receive %2 events"_s
                .arg(count)
                .arg(2 * count));
    }

    /// SIGINT and SIGTERM stop the import after the current request, so that the result is still reported.
    void runImport(model::SubtreeImport& copy) {
        const process::QuitSignals quitSignals;
        while (const std::optional<client::Request> request = copy.nextRequest()) {
            copy.handleResult(exchange(*request).error);
            if (process::QuitSignals::lastSignalNumber() != 0) copy.stop();
        }
    }

    void printImportResult(const model::SubtreeImport& copy) const {
        const int created = copy.createdCount();
        const int updated = copy.updatedCount();
        const int skipped = static_cast<int>(copy.file().znodes.size()) - created - updated;
        const QStringList unchecked = model::uncheckedLines(copy.file());
        if (m_options.printsJson) {
            return printJson(QJsonObject{{u"created"_s, created},
                                         {u"updated"_s, updated},
                                         {u"skipped"_s, skipped},
                                         {u"differences"_s, differencesJson(copy.plan())},
                                         {u"notChecked"_s, QJsonArray::fromStringList(unchecked)}});
        }

        printLine(u"%1 created, %2 updated, %3 skipped"_s.arg(created).arg(updated).arg(skipped));
        std::ranges::for_each(unchecked, process::printDiagnostic);
        for (const auto& [key, difference] : copy.plan().differences)
            process::printDiagnostic(model::differenceText(difference));
    }

    client::RemoteClient m_client;
    const ZnodeOptions& m_options;
    const ZnodeInput& m_input;
    const std::string m_path;
};

}  // namespace

int runZnodeCommand(const ZnodeOptions& options) {
    QString address = options.ensemble;
    if (cluster::Cluster::nameError(address).isEmpty()) {  // A connect string has a port, which no name can contain.
        const auto cluster = cluster::Cluster::open(address);
        if (!cluster) return failWith(cluster.error().message() + "; for a host, add its port");

        const auto report = cluster::DaemonConnection::reportOf(*cluster);
        if (!report) return failWith(report.error(), process::ExitRefused);

        // The client waits for a frozen server before it tries the next one.
        ServersReport healthyFirst = *report;
        std::ranges::stable_partition(healthyFirst.servers, &ServerStatus::isHealthy);
        address = healthyFirst.address();
    }

    const auto ensemble = client::parseConnectString(address.toStdString());
    if (!ensemble) return failWith("'" + address.toStdString() + "': " + ensemble.error().message());
    if (ensemble->servers.size() > NodeId::MaxTraceableId) return failWith("the connect string has too many servers");

    const auto input = readZnodeInput(options);
    if (!input) return failWith(input.error());

    if (isOneOf<WatchZnode>(options.action)) return watchZnode(*ensemble, options, input->credentials);
    return ZnodeCommand(*ensemble, options, *input).run();
}

}  // namespace qs::cli
