package moldau.base.backport;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import javax.security.auth.Subject;

/// The methods for addresses and authentication that came with Java 18 to 22.
public final class NetworkMethods {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    private NetworkMethods() {}

    /// Parses an IP address without a DNS lookup. Unlike the JDK, it accepts IPv4 addresses only in their usual form
    /// with four parts.
    public static InetAddress ofLiteral(String text) {
        try {
            if (IPV4.matcher(text).matches()) return InetAddress.getByName(text);
            // In brackets, a text is either an IPv6 address or an error.
            if (text.contains(":")) return InetAddress.getByName(text.startsWith("[") ? text : "[" + text + "]");
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(text + " is not an IP address", e);
        }
        throw new IllegalArgumentException(text + " is not an IP address");
    }

    @SuppressWarnings("removal")
    public static <T> T callAs(Subject subject, Callable<T> action) {
        try {
            return Subject.doAs(subject, (PrivilegedExceptionAction<T>) action::call);
        } catch (PrivilegedActionException e) {
            throw new CompletionException(e.getCause());
        } catch (RuntimeException e) {
            throw new CompletionException(e);
        }
    }
}
