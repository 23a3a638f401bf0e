package moldau.registry.store;

/// A subject's name may begin with its context, within which ids are counted: `:.shop:orders-value`. The usual context
/// is `.`, and is not spelt. A context alone, `:.shop:`, names what holds for all its subjects; the empty name, what
/// holds for all.
public final class SubjectNames {
    public static final String ALL = "";
    public static final String USUAL_CONTEXT = ".";
    /// A context that has no subjects. Its config and mode are the defaults of all contexts.
    public static final String GLOBAL_CONTEXT = ".__GLOBAL";
    /// Before a prefix: in whichever context.
    public static final String ANY_CONTEXT = ":*:";

    private SubjectNames() {}

    public static String context(String subject) {
        if (!subject.startsWith(":.")) return USUAL_CONTEXT;
        int end = subject.indexOf(':', 1);
        return end < 0 ? subject.substring(1) : subject.substring(1, end);
    }

    /// Without the context.
    public static String bare(String subject) {
        if (!subject.startsWith(":.")) return subject;
        return subject.substring(Math.min(subject.length(), context(subject).length() + 2));
    }

    /// The one way in which it is spelt.
    ///
    /// @param context of the subject unless it names one itself
    public static String in(String context, String subject) {
        String its = subject.startsWith(":.") ? context(subject) : context;
        return its.equals(USUAL_CONTEXT) ? bare(subject) : ":" + its + ":" + bare(subject);
    }

    /// Whether what is set under one name holds for a subject.
    public static boolean covers(String scope, String subject) {
        return scope.equals(ALL) || scope.equals(subject)
                || bare(scope).isEmpty() && context(scope).equals(context(subject));
    }

    public static boolean hasPrefix(String subject, String prefix) {
        if (prefix.startsWith(ANY_CONTEXT)) return bare(subject).startsWith(prefix.substring(ANY_CONTEXT.length()));
        return context(subject).equals(context(prefix)) && bare(subject).startsWith(bare(prefix));
    }
}
