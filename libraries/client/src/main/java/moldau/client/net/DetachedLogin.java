package moldau.client.net;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import moldau.base.os.LibraryWorld;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.SettingTable;
import moldau.base.settings.Settings;
import moldau.client.config.ConnectionSettings;
import moldau.wire.sasl.Mechanism;

/// A client's SASL login, with its plug-ins, for connections that somebody else makes. A node logs in by it where its
/// settings name login classes. The node sees this class under another package name, so it has only the JDK's types.
public final class DetachedLogin implements AutoCloseable {
    private final LibraryWorld world = new LibraryWorld("moldau-login");
    private final Security security = new Security();
    private final Mechanism mechanism;

    /// Loads the classes with the thread's context class loader. May block.
    ///
    /// @param given a client's `sasl.*` settings, and whatever else its plug-ins read
    public DetachedLogin(Map<String, String> given) {
        try {
            var table = new SettingTable().include(SecuritySettings.TABLE);
            table.add(ConnectionSettings.SECURITY_PROTOCOL);
            var all = new HashMap<>(given);
            all.putIfAbsent(ConnectionSettings.SECURITY_PROTOCOL.key(), "SASL_PLAINTEXT");
            Settings settings = Settings.parse(table, all).orThrow();
            security.loadPlugins(settings);
            mechanism = security.mechanism(world, settings);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /// As [Mechanism#begin].
    public UnaryOperator<byte[]> begin(String host) {
        return mechanism.begin(host);
    }

    @Override
    public void close() {
        security.close();
        world.close();
    }
}
