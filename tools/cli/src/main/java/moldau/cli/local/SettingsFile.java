package moldau.cli.local;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.fault.Malformed;
import moldau.base.os.WholeFile;
import moldau.base.settings.PropertiesText;
import moldau.broker.config.NodeSettings;

/// Reads a node's or a client's properties file that the user has named.
public final class SettingsFile {
    private SettingsFile() {}

    /// Reads the file, and resolves its `config.providers` placeholders.
    ///
    /// @throws Failure if it cannot be read
    public static Map<String, String> read(String file) {
        return read(file, System.getenv());
    }

    /// As [#read(String)], for a process with these variables.
    public static Map<String, String> read(String file, Map<String, String> environment) {
        try {
            byte[] text = WholeFile.read(Path.of(file), InputLimit.SETTINGS_FILE);
            return ConfigProviders.filled(PropertiesText.parse(text), environment);
        } catch (NoSuchFileException e) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", file + " does not exist");
        } catch (IOException | Malformed e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", file + " cannot be read: " + e.getMessage());
        }
    }

    /// Reads and validates a `server.properties`, without applying any overrides.
    ///
    /// @throws Failure if it cannot be read or a setting is wrong
    public static NodeSettings ofNode(String file) {
        return ofNode(read(file));
    }

    /// As [#ofNode(String)], for settings that are in no file yet.
    static NodeSettings ofNode(Map<String, String> given) {
        return switch (NodeSettings.read(given)) {
            case NodeSettings.Read.Good(NodeSettings settings) -> settings;
            case NodeSettings.Read.Bad bad -> throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", bad.message());
        };
    }
}
