package moldau.broker.mirror;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Guard;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.base.settings.PropertiesText;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.partition.Shard;
import moldau.wire.mirror.MirrorDefinition;

/// The files on this broker in which mirrors keep their security settings, as one event loop has last read them.
///
/// Whoever may create a mirror chooses the file and the source. So a file must lie in the operator's directory, and
/// serves only the source that it names itself. Nothing of its contents goes into a message that others can see.
final class CredentialFiles {
    private static final String DIRECTORY = BrokerSettings.MOLDAU_MIRRORS_CREDENTIALS_DIR.key();
    private static final String SERVERS = "bootstrap.servers";
    private static final String REGISTRY = MirrorDefinition.REGISTRY.substring(MirrorDefinition.CLIENT.length());
    private static final long READ_EVERY_MS = 10_000;

    private final World world;
    private final Shard shard;
    private final String directory;
    /// By name; empty for a file that cannot be read.
    private Map<String, Optional<Map<String, String>>> files = Map.of();
    private long dueMs = Long.MIN_VALUE;
    private boolean isReading;

    CredentialFiles(World world, Shard shard, Settings node) {
        this.world = world;
        this.shard = shard;
        this.directory = node.get(BrokerSettings.MOLDAU_MIRRORS_CREDENTIALS_DIR);
    }

    /// Reads the files of `mirrors` if one is new or it is time, so that a password can change while brokers run.
    ///
    /// @param changed runs on the event loop if the files differ from what they were
    void refresh(Collection<MirrorDefinition> mirrors, Guard guard, Runnable changed) {
        if (isReading || directory.isEmpty()) return;
        Set<String> names = namesIn(mirrors);
        if (names.equals(files.keySet()) && (names.isEmpty() || shard.clock().nowMs() < dueMs)) return;
        isReading = true;
        var read = new TreeMap<String, Optional<Map<String, String>>>();
        shard.nodeWork().run(null, () -> names.forEach(name -> read.put(name, read(name))), shard.loop(),
                guard.done(failure -> {
                    isReading = false;
                    dueMs = shard.clock().nowMs() + READ_EVERY_MS;
                    if (failure != null) throw failure;
                    if (read.equals(files)) return;
                    files = read;
                    changed.run();
                }));
    }

    /// After a bug, the read that is under way may never end.
    void forgetRead() {
        isReading = false;
    }

    private static Set<String> namesIn(Collection<MirrorDefinition> mirrors) {
        var names = new TreeSet<String>();
        for (MirrorDefinition each : mirrors) {
            try {
                if (each.hasCredentialsFile()) names.add(each.credentialsFile());
            } catch (IllegalArgumentException _) {
                // Only another release's controller stores such a mirror, and its status gives the reason.
            }
        }
        return names;
    }

    private Optional<Map<String, String>> read(String name) {
        try {
            return Optional.of(PropertiesText.parse(world.file(directory + "/" + name)));
        } catch (DiskFault | Malformed _) {
            return Optional.empty();
        }
    }

    /// Returns the mirror with the settings of its file.
    ///
    /// @throws IllegalArgumentException if the file cannot serve it, with a reason that anybody may see
    MirrorDefinition fill(MirrorDefinition mirror) {
        String name = mirror.credentialsFile();
        if (directory.isEmpty()) throw new IllegalArgumentException("a broker has no " + DIRECTORY);
        String file = "the file " + name + " in " + DIRECTORY;
        if (!files.containsKey(name)) throw new IllegalArgumentException(file + " has not been read yet");
        Map<String, String> settings = files.get(name).filter(each -> serves(each, mirror)).orElseThrow(() ->
                new IllegalArgumentException(file + " cannot be read on every broker, is not saved as UTF-8, or its "
                        + SERVERS + " do not include " + mirror.sourceText()));
        var client = new TreeMap<>(mirror.client());
        settings.forEach((key, value) -> {
            if (key.equals("security.protocol") || SecuritySettings.TABLE.has(key)) client.put(key, value.strip());
        });
        String registry = settings.get(REGISTRY);
        if (mirror.registryAddress().isPresent()
                && mirror.registryAddress().equals(MirrorDefinition.addressOf(registry))) {
            client.put(REGISTRY, registry.strip());
        }
        return mirror.withClient(client);
    }

    private static boolean serves(Map<String, String> settings, MirrorDefinition mirror) {
        try {
            return MirrorDefinition.endpoints(settings.getOrDefault(SERVERS, "")).containsAll(mirror.source());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
