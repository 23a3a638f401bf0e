package moldau.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.Settings;
import moldau.wire.sasl.Credentials;
import moldau.wire.sasl.Jaas;
import moldau.wire.sasl.JaasFile;

/// The JAAS entries of one mechanism on one listener: that of `listener.name.<name>.<mechanism>.sasl.jaas.config`
/// (KIP-85), or else those of `KafkaServer` in the file of the whole process.
///
/// @param entry the mechanism's own; null if there is none
/// @param all as a plug-in gets them
public record ListenerJaas(String listener, String mechanism, Jaas.Entry entry, List<Jaas.Entry> all) {
    private static final String KEY = "." + SecurityKeys.SASL_JAAS_CONFIG;

    /// @param files gives the bytes of a file
    /// @param own the settings of the listener
    /// @throws IllegalArgumentException if an entry cannot be parsed
    public static ListenerJaas read(Function<String, byte[]> files, Settings own, String listener, String mechanism) {
        String text = own.given().get(mechanism.toLowerCase(Locale.ROOT) + KEY);
        if (text != null) {
            Jaas.Entry entry = Jaas.entry(text);
            return new ListenerJaas(listener, mechanism, entry, List.of(entry));
        }
        List<String> sections = List.of(listener.toLowerCase(Locale.ROOT) + ".KafkaServer", "KafkaServer");
        return new ListenerJaas(listener, mechanism, JaasFile.find(files, sections, Credentials.module(mechanism)),
                JaasFile.section(files, sections));
    }

    /// Empty without an entry.
    public Map<String, String> options() {
        return entry == null ? Map.of() : entry.options();
    }

    /// @throws IllegalArgumentException if there is no entry
    public Jaas.Entry required() {
        if (entry == null) throw new IllegalArgumentException(missing());
        return entry;
    }

    /// What to tell an operator who has given no entry.
    public String missing() {
        String key = ("listener.name." + listener + "." + mechanism).toLowerCase(Locale.ROOT) + KEY;
        return key + " is missing: it must " + switch (mechanism) {
            case Credentials.GSSAPI -> "name this node's keytab";
            case Credentials.OAUTHBEARER -> "name the " + Credentials.module(mechanism);
            default -> "list the users and their passwords";
        };
    }
}
