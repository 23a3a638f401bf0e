package moldau.trials.security;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.tls.Authority;

/// An authority whose certificates lie in files, as settings name them.
public record Pems(Authority authority, Path dir) {
    public static Pems in(Path dir, String name) {
        return new Pems(new Authority("CN=" + name), dir);
    }

    /// What a listener or a client needs to trust this authority.
    public Map<String, String> trust() {
        return Map.of("ssl.truststore.type", "PEM",
                "ssl.truststore.location", file("ca.pem", authority.pem()));
    }

    /// The same with a certificate and a key of its own.
    public Map<String, String> identity(Authority.Spec wish) {
        var settings = new HashMap<>(trust());
        settings.put("ssl.keystore.type", "PEM");
        settings.put("ssl.keystore.location", file(wish.subject().replaceAll("\\W", "_") + ".pem",
                authority.issue(wish).bothPem()));
        return settings;
    }

    /// As lines of server.properties.
    public static List<String> lines(Map<String, String> settings) {
        return settings.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    }

    private String file(String name, String text) {
        try {
            return Files.writeString(dir.resolve(authority.certificate().getSubjectX500Principal().getName()
                    .replaceAll("\\W", "_") + "-" + name), text).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
