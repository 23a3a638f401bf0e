package moldau.status;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import moldau.base.Addresses;
import moldau.base.Printable;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.PrincipalName;
import moldau.wire.acl.ResourceType;

/// Finds out whether an ACL can match anything. Brokers store one that cannot, as Apache Kafka does, and a deny ACL
/// of that kind protects nothing.
public final class AclFlaws {
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String BUILDER = "principal.builder.class";
    private static final Pattern TOPIC_NAME = Pattern.compile("[a-zA-Z0-9._-]{1,249}");
    /// Groups and transactional ids may have any name, so only these signs suggest a mistake. The commas of a user's
    /// distinguished name do not.
    private static final Pattern LIKE_PATTERN = Pattern.compile("[*?]|^\\^|\\$$|^[^=]*[,|][^=]*$");
    private static final Set<String> BUILT_IN = Set.of("", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder");

    /// @param isCertain false if the cluster has a plug-in that may give the ACL a meaning, or hides its settings
    public record Flaw(String reason, boolean isCertain) {
        public String text() {
            return "this ACL matches no client" + (isCertain ? "" : ", unless a plug-in gives it a meaning") + ": "
                    + Printable.escape(reason);
        }
    }

    private final Supplier<Map<String, String>> source;
    /// A broker's settings, which are loaded when the first ACL looks wrong; null until then.
    private Map<String, String> settings;

    /// @param source gives a broker's settings, or none if they cannot be read
    public AclFlaws(Supplier<Map<String, String>> source) {
        this.source = source;
    }

    public static AclFlaws of(ClusterAdmin admin) {
        return new AclFlaws(() -> AnyBroker.settings(admin));
    }

    /// Returns why an ACL for this principal and host would match no client, if that is so. May block.
    public Optional<Flaw> find(String principal, String host) {
        Optional<String> ofPrincipal = PrincipalName.parse(principal) instanceof PrincipalName name ? name.flaw()
                : Optional.of("'" + principal + "' has no type");
        return ofPrincipal.map(why -> new Flaw(why, isBuiltIn(AUTHORIZER) && isBuiltIn(BUILDER)))
                .or(() -> ofHost(host).map(why -> new Flaw(why, isBuiltIn(AUTHORIZER))));
    }

    /// Returns a warning if a resource's name looks like a pattern or a list, which ACLs do not have.
    public static Optional<String> ofName(int resourceType, int patternType, String name) {
        boolean isPrefix = patternType == PatternType.PREFIXED.code();
        boolean isTopic = resourceType == ResourceType.TOPIC.code();
        boolean isPlain = isTopic ? TOPIC_NAME.matcher(name).matches() : !LIKE_PATTERN.matcher(name).find();
        if (isPlain || !isPrefix && name.equals("*")) return Optional.empty();
        String quoted = "'" + Printable.escape(name) + "'";
        String effect = isTopic ? "no topic, because no topic's name can " + (isPrefix ? "begin with " : "be ") + quoted
                : "only names that " + (isPrefix ? "begin with " : "are ") + quoted + ", character for character";
        return Optional.of("this ACL matches " + effect + "; an ACL is for one name, for one prefix, or for all names");
    }

    /// Returns why a host would match no client. CIDR ranges are left to the controller's validation, and an IPv6
    /// address with a zone is matched literally.
    private static Optional<String> ofHost(String host) {
        if (host.equals("*") || host.contains("/") || host.contains("%")) return Optional.empty();
        if (Addresses.bytes(host) == null) return Optional.of("'" + host + "' is not an IP address");
        return Optional.of(Addresses.forAcl(host)).filter(spelled -> !spelled.equals(host))
                .map(spelled -> "brokers spell the address " + host + " as " + spelled);
    }

    /// Whether a class setting names no plug-in, neither for the broker nor for any listener.
    private boolean isBuiltIn(String key) {
        if (settings == null) settings = source.get();
        return settings.containsKey(key) && settings.entrySet().stream()
                .allMatch(each -> !each.getKey().endsWith(key) || BUILT_IN.contains(each.getValue()));
    }
}
