package moldau.client.common.security.auth;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The values of `security.protocol`.
public enum SecurityProtocol {
    PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL;

    public final short id = (short) ordinal();
    public final String name = name();

    public static List<String> names() {
        return Stream.of(values()).map(Enum::name).toList();
    }

    /// Returns the protocol with this id, or null if there is none.
    public static SecurityProtocol forId(short id) {
        return id >= 0 && id < values().length ? values()[id] : null;
    }

    public static SecurityProtocol forName(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }
}
