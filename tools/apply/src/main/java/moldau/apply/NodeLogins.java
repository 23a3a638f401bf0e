package moldau.apply;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import moldau.wire.ScramMechanism;

/// What a broker's settings reveal about the way in which nodes log in to each other. Their user's name is a secret.
///
/// @param settings empty if they cannot be read, so that every way is possible
record NodeLogins(Map<String, String> settings) {
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String UNKNOWN = "";

    boolean mayUse(ScramMechanism mechanism) {
        return mayUse(mechanism, betweenBrokers(), "sasl.mechanism.inter.broker.protocol")
                || mayUse(mechanism, toControllers(), "sasl.mechanism.controller.protocol");
    }

    private boolean mayUse(ScramMechanism mechanism, String protocol, String key) {
        return settings.isEmpty() || (protocol.equals(UNKNOWN) || protocol.startsWith("SASL"))
                && mechanism.saslName().equals(settings.get(key));
    }

    boolean mayBe(String principal) {
        boolean areAnonymous = betweenBrokers().equals("PLAINTEXT") && toControllers().equals("PLAINTEXT");
        return !areAnonymous || principal.equals(ANONYMOUS);
    }

    private String betweenBrokers() {
        String listener = settings.getOrDefault("inter.broker.listener.name", "null");
        return listener.equals("null") ? settings.getOrDefault("security.inter.broker.protocol", UNKNOWN)
                : protocol(listener);
    }

    private String toControllers() {
        return protocol(settings.getOrDefault("controller.listener.names", "").split(",")[0]);
    }

    private String protocol(String listener) {
        return Stream.of(settings.getOrDefault("listener.security.protocol.map", "").split(","))
                .map(each -> each.strip().toUpperCase(Locale.ROOT).split("\\s*:\\s*"))
                .filter(each -> each.length == 2 && each[0].equalsIgnoreCase(listener.strip()))
                .map(each -> each[1]).findFirst().orElse(UNKNOWN);
    }
}
