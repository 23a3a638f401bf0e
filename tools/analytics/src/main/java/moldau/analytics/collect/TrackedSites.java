package moldau.analytics.collect;

import java.net.IDN;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The sites that are counted. A site is a host name, and includes its subdomains.
///
/// @param names the first is the default site
/// @param acceptsAnyHost whether other hosts are counted under the default site, as in the demo
public record TrackedSites(List<String> names, boolean acceptsAnyHost) {
    /// Returns the name of a site that somebody typed as a host name or as the address of its home page.
    ///
    /// @throws IllegalArgumentException if it is neither
    public static String name(String typed) {
        String host = typed.strip().toLowerCase(Locale.ROOT).replaceFirst("^https?://", "")
                .replaceFirst("(:\\d+)?/?$", "");
        if (!host.matches("[\\p{L}\\p{N}_-]+(\\.[\\p{L}\\p{N}_-]+)*")) {
            throw new IllegalArgumentException("a site is a host name such as example.com, not '" + typed + "'");
        }
        return PageAddress.withoutWww(IDN.toASCII(host));
    }

    /// @return the most specific site that includes the host; null if there is none
    public String find(String host) {
        return names.stream().filter(site -> includes(site, host)).max(Comparator.comparingInt(String::length))
                .orElse(acceptsAnyHost ? names.getFirst() : null);
    }

    /// Maps the site that a record names to a tracked site. It accepts subdomains and every form that [#name] accepts.
    /// Any other text is returned unchanged, because its site may be added later.
    public String meantBy(String written) {
        if (names.contains(written)) return written;
        try {
            return Objects.requireNonNullElse(find(name(written)), written);
        } catch (IllegalArgumentException _) {
            return written;
        }
    }

    static boolean includes(String site, String host) {
        return host.equals(site) || host.endsWith("." + site);
    }
}
