package moldau.records.subject;

/// Parses and builds subject names. A name may begin with its context, which has its own schema ids:
/// `:.shop:orders-value`. The default context is `.`, and is omitted. As a scope of settings, `:.shop:` means all
/// subjects of that context, and the empty name the whole registry.
public final class SubjectNames {
    public static final String ALL = "";
    public static final String USUAL_CONTEXT = ".";
    /// A context that has no subjects. Its config and mode are the defaults of all contexts.
    public static final String GLOBAL_CONTEXT = ".__GLOBAL";
    /// The wildcard with which a subject prefix matches in every context.
    public static final String ANY_CONTEXT = ":*:";

    private SubjectNames() {}

    public static String context(String subject) {
        if (!subject.startsWith(":.")) return USUAL_CONTEXT;
        int end = subject.indexOf(':', 1);
        return end < 0 ? subject.substring(1) : subject.substring(1, end);
    }

    /// Returns a subject's name without its context.
    public static String bare(String subject) {
        if (!subject.startsWith(":.")) return subject;
        return subject.substring(Math.min(subject.length(), context(subject).length() + 2));
    }

    /// Returns a subject's canonical, qualified name.
    ///
    /// @param context applies unless the subject names its own
    public static String in(String context, String subject) {
        String its = subject.startsWith(":.") ? context(subject) : context;
        return its.equals(USUAL_CONTEXT) ? bare(subject) : ":" + its + ":" + bare(subject);
    }

    /// Whether a scope, which is the registry, a context or a subject, includes this subject.
    public static boolean covers(String scope, String subject) {
        return scope.equals(ALL) || scope.equals(subject)
                || bare(scope).isEmpty() && context(scope).equals(context(subject));
    }

    public static boolean hasPrefix(String subject, String prefix) {
        if (prefix.startsWith(ANY_CONTEXT)) return bare(subject).startsWith(prefix.substring(ANY_CONTEXT.length()));
        return context(subject).equals(context(prefix)) && bare(subject).startsWith(bare(prefix));
    }
}
