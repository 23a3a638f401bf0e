package moldau.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The `client.properties` of a secure node in this folder: commands beside it log in without being told how.
public final class ClientFile {
    private static final Path FILE = Path.of(NodeFolders.SECURE, "client.properties");

    private ClientFile() {}

    /// Settings to log in at `brokers`; none if they are not those of the file, who must not see a password.
    public static Map<String, String> of(String brokers) {
        if (!Files.isReadable(FILE)) return Map.of();
        Map<String, String> settings = SettingsFile.read(FILE.toString());
        String own = settings.getOrDefault("bootstrap.servers", "");
        return own.equals(brokers.strip().replace("localhost:", "127.0.0.1:")) ? settings : Map.of();
    }
}
