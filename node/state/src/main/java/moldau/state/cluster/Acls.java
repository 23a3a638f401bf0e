package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import moldau.wire.Uuid;
import moldau.wire.acl.ResourceType;

/// All ACLs, indexed by id for the metadata log and by resource pattern for authorization. It is immutable, and
/// successive versions share their structure.
public final class Acls {
    public static final Acls NONE = new Acls(Sorted.empty(), Sorted.empty());

    private final Sorted<Uuid, Acl> byId;
    private final Sorted<Acl.Pattern, List<Acl>> byPattern;

    private Acls(Sorted<Uuid, Acl> byId, Sorted<Acl.Pattern, List<Acl>> byPattern) {
        this.byId = byId;
        this.byPattern = byPattern;
    }

    /// Creates a set from ACLs whose ids in the metadata log are unknown. They get made-up ids.
    public static Acls of(List<Acl> rules) {
        Acls acls = NONE;
        for (Acl each : rules) acls = acls.with(new Uuid(0, acls.size()), each);
        return acls;
    }

    public int size() {
        return byId.size();
    }

    public boolean has(Uuid id) {
        return byId.has(id);
    }

    /// Whether an identical ACL exists.
    boolean has(Acl acl) {
        List<Acl> same = byPattern.get(acl.pattern());
        return same != null && same.contains(acl);
    }

    Acls with(Uuid id, Acl acl) {
        Acls rest = without(id);
        var same = new ArrayList<>(rest.about(acl.pattern()));
        same.add(acl);
        return new Acls(rest.byId.with(id, acl), rest.byPattern.with(acl.pattern(), List.copyOf(same)));
    }

    Acls without(Uuid id) {
        Acl acl = byId.get(id);
        if (acl == null) return this;
        var same = new ArrayList<>(about(acl.pattern()));
        same.remove(acl);
        return new Acls(byId.without(id), same.isEmpty() ? byPattern.without(acl.pattern())
                : byPattern.with(acl.pattern(), List.copyOf(same)));
    }

    /// In the order of ids.
    public void each(BiConsumer<? super Uuid, ? super Acl> to) {
        byId.each(to);
    }

    /// Visits all ACLs, grouped by resource pattern.
    public void eachPattern(BiConsumer<? super Acl.Pattern, ? super List<Acl>> to) {
        byPattern.each(to);
    }

    private List<Acl> about(Acl.Pattern pattern) {
        List<Acl> found = byPattern.get(pattern);
        return found == null ? List.of() : found;
    }

    /// Visits every ACL that applies to a resource: literal, wildcard and prefixed ones.
    public void concerning(ResourceType type, String name, Consumer<Acl> to) {
        about(Acl.Pattern.literal(type, name)).forEach(to);
        if (!name.equals(Acl.ANY)) about(Acl.Pattern.literal(type, Acl.ANY)).forEach(to);
        prefixes(type, name, to);
    }

    /// Visits the prefixed ACLs that match the name, longest prefix first. At a pattern that does not match, the search
    /// jumps to its common prefix with the name, because no earlier match can be longer than that.
    private void prefixes(ResourceType type, String name, Consumer<Acl> to) {
        Acl.Pattern upTo = Acl.Pattern.prefixed(type, name);
        about(upTo).forEach(to);
        while (true) {
            Map.Entry<Acl.Pattern, List<Acl>> entry = byPattern.below(upTo);
            if (entry == null) return;
            Acl.Pattern found = entry.getKey();
            if (found.resourceType() != upTo.resourceType() || found.patternType() != upTo.patternType()) return;
            int common = common(found.name(), name);
            if (common == found.name().length()) {
                entry.getValue().forEach(to);
                upTo = found;
            } else {
                upTo = Acl.Pattern.prefixed(type, name.substring(0, common));
                about(upTo).forEach(to);
            }
        }
    }

    private static int common(String one, String other) {
        int length = Math.min(one.length(), other.length());
        int i = 0;
        while (i < length && one.charAt(i) == other.charAt(i)) i++;
        return i;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Acls that && byId.equals(that.byId);
    }

    @Override
    public int hashCode() {
        return byId.hashCode();
    }

    @Override
    public String toString() {
        return byId.toString();
    }
}
