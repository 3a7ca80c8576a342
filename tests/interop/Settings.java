import java.io.File;
import java.io.FileWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.StringJoiner;

/**
 * Reports how Apache ZooKeeper interprets individual zoo.cfg lines. Reads the lines from standard input and prints the
 * resulting value of each, or "refused". Each line uses a new class loader, because some classes read their settings
 * at load time.
 */
public class Settings {
    private static final String SERVER = "org.apache.zookeeper.server.";
    /** Keys that ZooKeeper accepts only as -D flags, because they lack the "zookeeper." prefix. */
    private static final List<String> FLAGS = List.of("jute.maxbuffer");

    private final ClassLoader classes;
    private final Path folder;

    private Settings(ClassLoader classes, Path folder) {
        this.classes = classes;
        this.folder = folder;
    }

    private Object field(String type, String name, Object of) throws Exception {
        Field field = classes.loadClass(type).getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }

    private Object call(String type, String name, Object on) throws Exception {
        return classes.loadClass(type).getMethod(name).invoke(on);
    }

    private Object make(String type, Class<?>[] shape, Object... arguments) throws Exception {
        Constructor<?> constructor = classes.loadClass(type).getDeclaredConstructor(shape);
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    private String enabledCommands() throws Exception {
        StringJoiner out = new StringJoiner(" ");
        for (String word : List.of("conf", "ruok", "srvr", "stat"))
            if ((Boolean) classes.loadClass(SERVER + "command.FourLetterCommands").getMethod("isEnabled", String.class)
                    .invoke(null, word))
                out.add(word);
        return out.toString();
    }

    private Object valueOf(String key, Object config) throws Exception {
        String parser = SERVER + "quorum.QuorumPeerConfig";
        File data = folder.toFile();
        switch (key) {
            case "skipACL":
            case "enforceQuota":
                return field(SERVER + "ZooKeeperServer", key, null);
            case "extendedTypesEnabled":
                return call(SERVER + "EphemeralType", "extendedEphemeralTypesEnabled", null);
            case "forceSync":
                return field(SERVER + "persistence.FileTxnLog", key,
                        make(SERVER + "persistence.FileTxnLog", new Class<?>[] {File.class}, data));
            case "fsync.warningthresholdms":
                return field(SERVER + "persistence.FileTxnLog", "fsyncWarningThresholdMS", null);
            case "snapshot.trust.empty":
                String logs = SERVER + "persistence.FileTxnSnapLog";
                return field(logs, "trustEmptySnapshot",
                        make(logs, new Class<?>[] {File.class, File.class}, data, data));
            case "standaloneEnabled":
            case "reconfigEnabled":
                return call(parser, "is" + Character.toUpperCase(key.charAt(0)) + key.substring(1), null);
            case "snapCount":
                return call(SERVER + "ZooKeeperServer", "getSnapCount", null);
            case "globalOutstandingLimit":
                return call(SERVER + "ZooKeeperServer", "getGlobalOutstandingLimit",
                        make(SERVER + "ZooKeeperServer", new Class<?>[0]));
            case "preAllocSize":
                return call(SERVER + "persistence.FilePadding", "getPreAllocSize", null);
            case "jute.maxbuffer":
                return field("org.apache.jute.BinaryInputArchive", "maxBuffer", null);
            case "4lw.commands.whitelist":
                return enabledCommands();
            case "clientPort":
            case "clientPortAddress":
                InetSocketAddress at = (InetSocketAddress) call(parser, "getClientPortAddress", config);
                return at == null ? "none" : at.getAddress().getHostAddress() + ":" + at.getPort();
            default:
                String name = key.startsWith("autopurge.") ? key.substring("autopurge.".length()) : key;
                return call(parser, "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1), config);
        }
    }

    private String effectOf(String line) throws Exception {
        String key = line.substring(0, line.indexOf('='));
        Path file = folder.resolve("zoo.cfg");
        try (FileWriter out = new FileWriter(file.toFile())) {
            out.write("dataDir=" + folder + "\nclientPort=2181\ninitLimit=5\nsyncLimit=2\n"
                    + "server.1=127.0.0.1:2888:3888\n" + line + "\n");
        }
        if (FLAGS.contains(key)) System.setProperty(key, line.substring(key.length() + 1));
        Object config = make(SERVER + "quorum.QuorumPeerConfig", new Class<?>[0]);
        try {
            config.getClass().getMethod("parse", String.class).invoke(config, file.toString());
        } catch (InvocationTargetException refused) {
            if (!refused.getCause().getClass().getSimpleName().equals("ConfigException")) throw refused;
            return "refused";
        }
        return String.valueOf(valueOf(key, config));
    }

    public static void main(String[] arguments) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : arguments[0].split(File.pathSeparator)) jars.add(new File(jar).toURI().toURL());
        Path folder = Files.createTempDirectory(Path.of(arguments[1]), "settings");
        Files.writeString(folder.resolve("myid"), "1\n");
        Scanner lines = new Scanner(System.in);
        while (lines.hasNextLine()) {
            String line = lines.nextLine();
            System.getProperties().keySet().removeIf(
                    key -> key.toString().startsWith("zookeeper.") || FLAGS.contains(key.toString()));
            try (URLClassLoader loader =
                    new URLClassLoader(jars.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
                Thread.currentThread().setContextClassLoader(loader);
                System.out.println(new Settings(loader, folder).effectOf(line));
            }
        }
    }
}
