package moldau.analytics.collect;

import java.util.regex.Pattern;

/// Removes secrets and personal data from a URL path, where their format or position identifies them.
final class PageName {
    private static final String HIDDEN = "(hidden)";
    /// A session id as servlet containers append it.
    private static final Pattern PARAMETERS = Pattern.compile(";[^/#;=]*+=[^/#]*+");
    private static final Pattern WEB_TOKEN = Pattern.compile("eyJ[\\w-]{8,}+\\.");
    private static final Pattern MAIL_ADDRESS = Pattern.compile("[\\w.+-]++@\\p{Alpha}[\\w.-]*\\.\\p{Alpha}{2,}");
    private static final String TOKEN_WORDS = "reset|password|forgot|recover|recovery|token|verify|verification|confirm"
            + "|confirmation|activate|activation|invite|invitation|magic|log[-_]?in|sign[-_]?in|auth|unsubscribe";
    /// Matches path segments that a secret token tends to follow, such as `login`, `password_resets` and `magic-link`.
    private static final Pattern BEFORE_TOKEN = Pattern.compile(
            "(?i)(?:[a-z]+[-_]){0,2}(?:(?:" + TOKEN_WORDS + ")s?){1,2}(?:link|email|account|(?:[-_][a-z]+){1,2})?");

    private PageName() {}

    /// @param keepsCodes whether codes name pages here, so that only those after a word such as `reset` are secrets
    static String of(String path, boolean keepsCodes) {
        String[] segments = PARAMETERS.matcher(withoutFragmentFields(path)).replaceAll("")
                .splitWithDelimiters("[/#]", -1);
        boolean expectsToken = false;
        for (int i = 0; i < segments.length; i++) {
            String each = segments[i];
            boolean isSecret = expectsToken ? RandomText.mayBeCode(each) : !keepsCodes && RandomText.isCode(each);
            if (isSecret || WEB_TOKEN.matcher(each).find() || MAIL_ADDRESS.matcher(each).matches()) {
                segments[i] = HIDDEN;
            }
            expectsToken |= BEFORE_TOKEN.matcher(each).matches();
        }
        return String.join("", segments);
    }

    /// Login services return their tokens as `#name=value`, also after a route.
    private static String withoutFragmentFields(String path) {
        int fragment = path.indexOf('#');
        int end = fragment < 0 ? -1 : path.indexOf('=', fragment);
        if (end < 0) return path;
        while ("#/&;?".indexOf(path.charAt(end)) < 0) end--;
        return path.substring(0, path.charAt(end) == '/' ? end + 1 : end);
    }
}
