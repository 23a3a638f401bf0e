package moldau.server.audit;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import moldau.base.audit.Audit;
import moldau.base.os.OsWorld;
import moldau.base.settings.Settings;
import moldau.broker.config.AuditSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;

/// The real machine, with an audit log if the node's settings name one.
public final class AuditedWorld extends OsWorld {
    private final NodeSettings node;
    private final String release;
    /// Null without an audit log. It is set before the node starts.
    private AuditLog log;

    public AuditedWorld(Options options, NodeSettings node, String release) {
        super(options);
        this.node = node;
        this.release = release;
    }

    /// @throws SettingsRefused if the audit log cannot be opened
    public void openAuditLog() {
        Settings settings = node.settings();
        String dir = settings.get(AuditSettings.DIR);
        if (dir.isEmpty()) return;
        try {
            refuseInsideData(Path.of(dir).toAbsolutePath().normalize());
            var files = new AuditFiles(Path.of(dir), node.nodeId(), settings.get(AuditSettings.FILE_BYTES),
                    settings.get(AuditSettings.FILES));
            log = new AuditLog(files, new Ocsf(node.nodeId(), release), clock(), settings.get(AuditSettings.REQUIRED));
            log.start();
        } catch (IOException | InvalidPathException e) {
            throw SettingsRefused.because("The audit log cannot be opened in " + AuditSettings.DIR.key() + "=" + dir
                    + ": " + AuditFiles.why(e) + ".");
        }
    }

    /// A log directory may hold only logs: Apache Kafka refuses to start on any other directory in it.
    private void refuseInsideData(Path dir) throws IOException {
        for (String each : node.logDirs()) {
            if (dir.startsWith(Path.of(each).toAbsolutePath().normalize())) {
                throw new IOException("it must not be inside the log directory " + each);
            }
        }
    }

    @Override
    public Audit audit() {
        return log == null ? Audit.OFF : log;
    }

    @Override
    public void close() {
        try {
            super.close();
        } finally {
            if (log != null) log.close();
        }
    }
}
