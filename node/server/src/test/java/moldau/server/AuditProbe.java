package moldau.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.server.audit.AuditLine;
import moldau.server.audit.AuditReader;

/// Reads the audit logs of servers that share a directory.
record AuditProbe(Path dir, List<NodeServer> servers) {
    List<AuditLine> read() throws IOException {
        var lines = new ArrayList<AuditLine>();
        try (var reader = new AuditReader(List.of(dir))) {
            for (AuditLine each = reader.next(); each != null; each = reader.next()) lines.add(each);
        }
        return lines;
    }

    AuditLine await(Predicate<AuditLine> wanted) throws IOException, InterruptedException {
        for (;; Thread.sleep(5)) {
            for (AuditLine each : read()) if (wanted.test(each)) return each;
        }
    }

    /// Returns all that was recorded before this call. Entries are written in order, so it waits for one of its own.
    List<AuditLine> all() throws IOException, InterruptedException {
        for (NodeServer each : servers) {
            String mark = UUID.randomUUID().toString();
            each.node().audit().record(new AuditEntry(
                    Actor.node("test"), AuditEntry.Activity.ACCESS, mark, Resource.CLUSTER, Outcome.SUCCESS));
            await(it -> it.operation().equals(mark));
        }
        return read();
    }

    List<String> about(String resource) throws IOException, InterruptedException {
        return all().stream().filter(each -> each.get("resources", "name").equals(resource))
                .map(AuditProbe::summary).toList();
    }

    static String summary(AuditLine it) {
        return String.join(" ", it.user(), it.operation(), it.outcome(), it.details()).strip();
    }
}
