package moldau.server;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.plugin.NodePlugins;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The folder that `moldau.plugins` names, and the one place where a node loads a class by its name. Each jar in it,
/// and each folder of jars, is a plug-in with a class loader of its own:
///
/// ```text
///   the node's jars ◄── lib/adapter: the adapter, and our client under Apache's names
///                           ▲ only org.apache.kafka and org.slf4j
///          the JDK ◄── a plug-in
/// ```
final class PluginFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginFolder.class);
    private static final String ADAPTER = "moldau.plugins.ApacheAdapter";

    private final List<PluginLoader> loaders = new ArrayList<>();
    private URLClassLoader ofAdapter;
    private Path folder;
    private NodePlugins plugins = NodePlugins.NONE;

    private PluginFolder() {}

    /// Loads nothing unless the settings name the folder.
    ///
    /// @throws SettingsRefused if a plug-in that they name cannot be had
    static PluginFolder open(NodeSettings node) {
        var opened = new PluginFolder();
        try {
            if (PluginSettings.hasFolder(node.settings())) opened.load(node);
            return opened;
        } catch (IOException | ReflectiveOperationException | URISyntaxException e) {
            opened.close();
            throw SettingsRefused.because("The plug-ins in " + opened.folder + " cannot be loaded: " + e);
        } catch (RuntimeException | Error e) {
            opened.close();
            throw e;
        }
    }

    NodePlugins plugins() {
        return plugins;
    }

    private void load(NodeSettings node) throws IOException, ReflectiveOperationException, URISyntaxException {
        folder = Path.of(node.settings().get(BrokerSettings.MOLDAU_PLUGINS)).toAbsolutePath();
        if (!Files.isDirectory(folder)) {
            throw SettingsRefused.because(BrokerSettings.MOLDAU_PLUGINS.key() + " names " + folder + ", which is not a"
                    + " directory. Set it to the directory that contains the plug-in jars.");
        }
        NodePlugins.Adapter adapter = adapter();
        for (Path each : entries(folder)) {
            if (!Files.isDirectory(each) && !isJar(each)) continue;
            loaders.add(new PluginLoader(each.getFileName().toString(), places(each), ofAdapter));
        }
        plugins = adapter.open(node, this::find);
    }

    /// Loads the plug-in adapter, from the directory beside the node's jars or from the class path of an embedding
    /// program.
    private NodePlugins.Adapter adapter() throws IOException, ReflectiveOperationException, URISyntaxException {
        Path beside = Path.of(PluginFolder.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                .resolveSibling("adapter");
        ofAdapter = new URLClassLoader("adapter", Files.isDirectory(beside) ? places(beside) : new URL[0],
                PluginFolder.class.getClassLoader());
        try {
            return (NodePlugins.Adapter) Class.forName(ADAPTER, true, ofAdapter).getConstructor().newInstance();
        } catch (ClassNotFoundException missing) {
            throw SettingsRefused.because(
                    "Plug-ins need the jars in " + beside + ", which are missing. In a clone, run `mvn package"
                    + " -DskipTests`. In a program that embeds a node, add the dependency dev.moldau:moldau-plugins.");
        }
    }

    private Class<?> find(String name) {
        List<PluginLoader> having = loaders.stream().filter(each -> each.has(name)).toList();
        if (having.size() > 1) {
            throw SettingsRefused.because("more than one plug-in in " + folder + " has this class: " + names(having)
                    + ". Keep one.");
        }
        if (having.isEmpty()) {
            throw SettingsRefused.because("no plug-in in " + folder + " has this class. "
                    + (loaders.isEmpty() ? "The directory is empty: put"
                            : "The plug-ins are: " + names(loaders) + ". Check the class name, or put")
                    + " its jar there, or a directory with its jars.");
        }
        try {
            return Class.forName(name, false, having.getFirst());
        } catch (ClassNotFoundException e) {
            throw SettingsRefused.because(having.getFirst().getName() + " cannot be read: " + e);
        }
    }

    private static String names(List<PluginLoader> some) {
        return String.join(", ", some.stream().map(PluginLoader::getName).toList());
    }

    /// Returns a plug-in's class path: its jar, or its folder and the jars in that folder.
    private static URL[] places(Path plugin) throws IOException {
        var places = new ArrayList<>(List.of(plugin.toUri().toURL()));
        for (Path each : Files.isDirectory(plugin) ? entries(plugin) : List.of(plugin)) {
            if (!isJar(each)) continue;
            // A class loader passes over a jar that it cannot open, and the class would seem to be missing.
            try {
                new JarFile(each.toFile()).close();
            } catch (IOException e) {
                throw SettingsRefused.because(each + " cannot be read as a jar: " + e.getMessage());
            }
            if (!each.equals(plugin)) places.add(each.toUri().toURL());
        }
        return places.toArray(URL[]::new);
    }

    /// Lists a folder without hidden entries, in which Kubernetes keeps a second copy of a volume's files.
    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> !each.getFileName().toString().startsWith(".")).sorted().toList();
        }
    }

    private static boolean isJar(Path file) {
        return file.getFileName().toString().endsWith(".jar") && !Files.isDirectory(file);
    }

    @Override
    public void close() {
        plugins.close();
        try {
            for (PluginLoader each : loaders) each.close();
            if (ofAdapter != null) ofAdapter.close();
        } catch (IOException e) {
            LOG.warn("Could not close the plug-in jars", e);
        }
    }
}
