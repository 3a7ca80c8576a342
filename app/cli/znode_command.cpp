#include "app/cli/znode_command.h"

#include "app/cli/option_values.h"
#include "app/cli/usage.h"
#include "app/model/znodes/client_text.h"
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

}  // namespace

ZnodeParser::ZnodeParser(cli::Command program)
    : m_command(
          program.addCommand("znode", "Read and write the znodes of a cluster or any other ensemble", ZnodeHelp)) {
    addAction(ZnodeAction::List, "ls", "List the children of a znode",
              "  quorumscope znode ls demo /\n  quorumscope znode ls demo /app --recursive")
        .addFlag("-R,--recursive", "List the paths of the znode and its descendants, except /zookeeper",
                 m_options.isRecursive);
    addAction(ZnodeAction::Get, "get", "Write the exact data of a znode to standard output",
              "  quorumscope znode get demo /app > app.bin");

    const cli::Command set = addAction(ZnodeAction::Set, "set", "Replace the data of a znode",
                                       "  quorumscope znode set demo /app hello\n"
                                       "  quorumscope znode set demo /app --file app.bin --if-version 1");
    addDataOptions(set);
    addVersionOption(set);
    addCreate();

    const cli::Command remove =
        addAction(ZnodeAction::Delete, "delete", "Delete a znode", "  quorumscope znode delete demo /app --recursive");
    remove.addFlag("-R,--recursive", "Also delete all its descendants", m_options.isRecursive)
        .excludes(addVersionOption(remove));
    addAction(ZnodeAction::Stat, "stat", "Show the metadata of a znode", "  quorumscope znode stat demo /app --json");
    addWatch();
    addExportAndImport();
}

cli::Command ZnodeParser::addAction(ZnodeAction action, const char* name, const char* description,
                                    const char* examples) {
    const cli::Command out = m_command.addCommand(name, description, std::string("Examples:\n") + examples);
    m_actions[out] = action;

    out.addOption("ENSEMBLE", "", "Name of a running cluster, or HOST:PORT[,...][/CHROOT]", anyText(m_options.ensemble))
        .required();
    if (action != ZnodeAction::Import)
        out.addOption("PATH", "", "Path of the znode", anyText(m_options.path)).required();
    out.addOption("--auth", "FILE", "Authenticate with the digest credentials USER:PASSWORD in FILE",
                  fileName(m_options.authFile));
    if (action != ZnodeAction::Export) out.addFlag("--json", "Print JSON", m_options.printsJson);
    return out;
}

void ZnodeParser::addDataOptions(cli::Command subcommand) {
    const auto store = [this](const QString& text) {
        m_options.data = text;
        return true;
    };
    const cli::Option data = subcommand.addOption("DATA", "", "The data, as text", storedBy(store));
    subcommand.addOption("--file", "FILE", "Read the data from FILE, or - for standard input", fileName(m_options.file))
        .excludes(data);
}

cli::Option ZnodeParser::addVersionOption(cli::Command subcommand) {
    return subcommand.addOption("--if-version", "N", "Fail unless the znode has this data version",
                                integer(m_options.version, simulator::Bounds<int>{0, std::numeric_limits<int>::max()}));
}

void ZnodeParser::addCreate() {
    const cli::Command create =
        addAction(ZnodeAction::Create, "create", "Create a znode, and print its path",
                  "  quorumscope znode create demo /app/jobs/job- first --parents --sequential");
    addDataOptions(create);
    create.addFlag("-p,--parents", "Also create the missing ancestors", m_options.createsParents);
    const cli::Option sequential =
        create.addFlag("-s,--sequential", "Append a sequence number to the name", m_options.isSequential);
    const auto storeTtl = [this](const QString& text) {
        const auto time = parseDuration(text.toStdString(), VirtualTime::ofMs(tree::MaxTtlMs));
        m_options.ttlMs = time.value_or(VirtualTime()).ms();
        return m_options.ttlMs > 0;
    };
    const cli::Option ttl = create.addOption(
        "--ttl", "DURATION",
        "Delete the znode once it has been unchanged and childless for this long. Servers check once a minute",
        storedBy(storeTtl, u"a duration of at least 1ms, such as 5s or 10m"_s));
    create.addFlag("--container", "Delete the znode after its last child", m_options.isContainer)
        .excludes(sequential)
        .excludes(ttl);

    const auto acl = [this](const QString& text) {
        const auto entries = tree::parseAcl((m_options.acl = text).toStdString());
        return entries && std::ranges::none_of(*entries, model::hasPlainPassword);
    };
    create.addOption(
        "--acl", "ACL", "SCHEME:ID:PERMS[,...] (default: world:anyone:cdrwa)",
        storedBy(acl, u"an ACL such as world:anyone:r or digest:USER:HASH:cdrwa, without a plain password"_s));
}

void ZnodeParser::addWatch() {
    const cli::Command watch =
        addAction(ZnodeAction::Watch, "watch", "Print a line for each change of a znode",
                  "  quorumscope znode watch demo /app --recursive\n\n"
                  "Each line has the time of arrival, the event (created, changed, deleted or children) and\n"
                  "the path. The znode does not have to exist. Changes are missed while no server is\n"
                  "connected, which is reported on standard error. Press Ctrl+C to stop.\n"
                  "Requires ZooKeeper 3.6 or later.");
    watch.addFlag("-R,--recursive", "Also watch all its descendants", m_options.isRecursive);
    watch.addOption("--count", "N", "Exit after N changes",
                    integer(m_options.maxChanges, simulator::Bounds<qint64>{1, std::numeric_limits<int>::max()}));
}

void ZnodeParser::addExportAndImport() {
    const cli::Command save = addAction(ZnodeAction::Export, "export", "Save a subtree as JSON, with mode 0600",
                                        "  quorumscope znode export demo /app --output app.json");
    save.addOption("--output", "FILE", "The file to write (default: standard output)", fileName(m_options.file));
    save.addFlag("--skip-unreadable", "Save the rest if some znodes cannot be read; the exit code is still 1",
                 m_options.skipsUnreadable);

    const cli::Command load =
        addAction(ZnodeAction::Import, "import", "Create the znodes of an exported subtree",
                  "  quorumscope znode import demo app.json /copy\n\n"
                  "Lists what it could not reproduce, such as ephemeral znodes, and then exits with 1.\n"
                  "An import is not atomic. Repeat it after an interruption.");
    load.addOption("FILE", "", "The exported subtree, or - for standard input", fileName(m_options.file)).required();
    load.addOption("PATH", "", "The new root of the subtree (default: the exported path)", anyText(m_options.path));
    load.addFlag("--overwrite", "Replace the data and ACLs of existing znodes, except ephemeral ones",
                 m_options.overwrites);
}

ZnodeOptions ZnodeParser::finish() const {
    const std::optional<cli::Command> subcommand = m_command.selectedCommand();
    if (!subcommand) throw UsageError{u"expected a subcommand; see 'quorumscope znode --help'"_s};

    ZnodeOptions out = m_options;
    out.action = m_actions.at(*subcommand);
    const bool hasData = out.data || isGiven(*subcommand, "--file");
    requireThat(out.action != ZnodeAction::Set || hasData, u"expected DATA or --file"_s);
    if (!isGiven(*subcommand, "PATH")) return out;

    // The server appends the sequence number, so the name may be empty.
    if (const char* problem = tree::validatePath(out.path.toStdString() + (out.isSequential ? "0" : "")))
        throw UsageError{u"'%1' is not a valid path: %2"_s.arg(out.path, QLatin1String(problem))};
    return out;
}

}  // namespace qs::cli
