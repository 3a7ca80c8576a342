#include "app/cli/znode_command.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/model/znodes/client_text.h"
#include "engine/base/overload.h"
#include "engine/zookeeper/tree/acl_text.h"
#include "engine/zookeeper/tree/tree.h"

namespace qs::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr const char* ZnodeHelp =
    "Examples:\n"
    "  quorumscope znode create demo /app hello\n"
    "  quorumscope znode ls demo / --recursive\n"
    "  quorumscope znode get 127.0.0.1:2181 /app\n\n"
    "Exit codes:\n"
    "  0  Success\n"
    "  1  The request failed, its outcome is unknown, or a copy is not faithful\n"
    "  2  The input is invalid, or the output cannot be written";

void addDataOptions(Command subcommand, DataArgument& out) {
    const Option text = subcommand.addOption("DATA", "", "The data, as text", anyText(out.text));
    subcommand.addOption("--file", "FILE", "Read the data from FILE, or - for standard input", fileName(out.file))
        .excludes(text);
}

Option addVersionOption(Command subcommand, int& out) {
    return subcommand.addOption("--if-version", "N", "Fail unless the znode has this data version",
                                integer(out, simulator::Bounds<int>{0, std::numeric_limits<int>::max()}));
}

}  // namespace

ZnodeParser::ZnodeParser(Command program)
    : m_command(
          program.addCommand("znode", "Read and write the znodes of a cluster or any other ensemble", ZnodeHelp)) {
    const Command list = addAction(ListZnodes{}, "ls", "List the children of a znode",
                                   "  quorumscope znode ls demo /\n  quorumscope znode ls demo /app --recursive\n"
                                   "  quorumscope znode ls demo / --sizes");
    list.addFlag("-R,--recursive", "List the paths of the znode and its descendants, except /zookeeper",
                 std::get<ListZnodes>(m_actions[list]).isRecursive);
    list.addFlag("--sizes", "Show descendants and bytes of paths and data, largest first, including /zookeeper",
                 std::get<ListZnodes>(m_actions[list]).showsSizes);

    addAction(GetZnode{}, "get", "Write the exact data of a znode to standard output",
              "  quorumscope znode get demo /app > app.bin");

    const Command set = addAction(SetZnode{}, "set", "Replace the data of a znode",
                                  "  quorumscope znode set demo /app hello\n"
                                  "  quorumscope znode set demo /app --file app.bin --if-version 1");
    auto& update = std::get<SetZnode>(m_actions[set]);
    addDataOptions(set, update.data);
    addVersionOption(set, update.version);

    addCreate();

    const Command remove =
        addAction(DeleteZnode{}, "delete", "Delete a znode", "  quorumscope znode delete demo /app --recursive");
    auto& deletion = std::get<DeleteZnode>(m_actions[remove]);
    remove.addFlag("-R,--recursive", "Also delete all its descendants", deletion.isRecursive)
        .excludes(addVersionOption(remove, deletion.version));

    addAction(StatZnode{}, "stat", "Show the metadata of a znode", "  quorumscope znode stat demo /app --json");
    addWatch();
    addExportAndImport();
}

Command ZnodeParser::addAction(const ZnodeAction& action, const char* name, const char* description,
                               const char* examples) {
    const Command out = m_command.addCommand(name, description, std::string("Examples:\n") + examples);
    m_actions[out] = action;

    out.addOption("ENSEMBLE", "", "Name of a running cluster, or HOST:PORT[,...][/CHROOT]", anyText(m_options.ensemble))
        .required();
    if (!isOneOf<ImportZnodes>(action))
        out.addOption("PATH", "", "Path of the znode", anyText(m_options.path)).required();
    out.addOption("--auth", "FILE", "Authenticate with the digest credentials USER:PASSWORD in FILE",
                  fileName(m_options.authFile));
    if (!isOneOf<ExportZnodes>(action)) out.addFlag("--json", "Print JSON", m_options.printsJson);
    return out;
}

void ZnodeParser::addCreate() {
    const Command create = addAction(CreateZnode{}, "create", "Create a znode, and print its path",
                                     "  quorumscope znode create demo /app/jobs/job- first --parents --sequential");
    auto& out = std::get<CreateZnode>(m_actions[create]);

    addDataOptions(create, out.data);
    create.addFlag("-p,--parents", "Also create the missing ancestors", out.createsParents);
    const Option sequential =
        create.addFlag("-s,--sequential", "Append a sequence number to the name", out.isSequential);

    const auto storeTtl = [&out](const QString& text) {
        const auto time = parseDuration(text.toStdString(), VirtualTime::ofMs(tree::MaxTtlMs));
        out.ttlMs = time.value_or(VirtualTime()).ms();
        return out.ttlMs > 0;
    };

    const Option ttl = create.addOption(
        "--ttl", "DURATION",
        "Delete the znode once it has been unchanged and childless for this long. Servers check once a minute",
        storedBy(storeTtl, u"a duration of at least 1ms, such as 5s or 10m"_s));

    create.addFlag("--container", "Delete the znode after its last child", out.isContainer)
        .excludes(sequential)
        .excludes(ttl);

    const auto acl = [&out](const QString& text) {
        const auto entries = tree::parseAcl((out.acl = text).toStdString());
        return entries && std::ranges::none_of(*entries, model::hasPlainPassword);
    };
    create.addOption(
        "--acl", "ACL", "SCHEME:ID:PERMS[,...], such as auth::cdrwa,world:anyone:r (default: world:anyone:cdrwa)",
        storedBy(acl, u"an ACL such as world:anyone:r or digest:USER:HASH:cdrwa, without a plain password"_s));
}

void ZnodeParser::addWatch() {
    const Command watch =
        addAction(WatchZnode{}, "watch", "Print a line for each change of a znode",
                  "  quorumscope znode watch demo /app --recursive\n\n"
                  "Each line has the time of arrival, the event (created, changed, deleted or children) and\n"
                  "the path. The znode does not have to exist. Changes are missed while no server is\n"
                  "connected, which is reported on standard error. Press Ctrl+C to stop.\n"
                  "Requires ZooKeeper 3.6 or later.");
    auto& out = std::get<WatchZnode>(m_actions[watch]);

    watch.addFlag("-R,--recursive", "Also watch all its descendants", out.isRecursive);
    watch.addOption("--count", "N", "Exit after N changes",
                    integer(out.maxChanges, simulator::Bounds<qint64>{1, std::numeric_limits<int>::max()}));
}

void ZnodeParser::addExportAndImport() {
    const Command save = addAction(ExportZnodes{}, "export", "Save a subtree as JSON, with mode 0600",
                                   "  quorumscope znode export demo /app --output app.json");
    auto& exported = std::get<ExportZnodes>(m_actions[save]);
    save.addOption("--output", "FILE", "The file to write (default: standard output)", fileName(exported.file));
    save.addFlag("--skip-unreadable", "Save the rest if some znodes cannot be read; the exit code is still 1",
                 exported.skipsUnreadable);

    const Command load =
        addAction(ImportZnodes{}, "import", "Create the znodes of an exported subtree",
                  "  quorumscope znode import demo app.json /copy\n\n"
                  "Lists what it could not reproduce, such as ephemeral znodes, and then exits with 1.\n"
                  "An import is not atomic. Repeat it after an interruption.");
    auto& imported = std::get<ImportZnodes>(m_actions[load]);
    load.addOption("FILE", "", "The exported subtree, or - for standard input", fileName(imported.file)).required();
    load.addOption("PATH", "", "The new root of the subtree (default: the exported path)", anyText(m_options.path));
    load.addFlag("--overwrite", "Replace the data and ACLs of existing znodes, except ephemeral ones",
                 imported.overwrites);
}

ZnodeOptions ZnodeParser::finish() const {
    const Command subcommand = requireSubcommand(m_command);

    ZnodeOptions out = m_options;
    out.action = m_actions.at(subcommand);

    const bool hasData = isGiven(subcommand, "DATA") || isGiven(subcommand, "--file");
    requireThat(!isOneOf<SetZnode>(out.action) || hasData, u"expected DATA or --file"_s);
    if (!isGiven(subcommand, "PATH")) return out;

    // The server appends the sequence number, so the name may be empty.
    const auto* create = std::get_if<CreateZnode>(&out.action);
    const bool isSequential = create && create->isSequential;
    if (const char* problem = tree::validatePath(out.path.toStdString() + (isSequential ? "0" : "")))
        throw UsageError{u"'%1' is not a valid path: %2"_s.arg(out.path, QLatin1String(problem))};
    return out;
}

}  // namespace qs::cli
