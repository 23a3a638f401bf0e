package moldau.wire.registry;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.wire.message.DescribeConfigsResponse.Config;

/// Where a broker serves the schema registry. Every user may ask for it, with DescribeConfigs for [#KEY] alone.
///
/// @param urls with the hosts to which the listeners are bound
/// @param loopbackId equal for processes that share their loopback addresses
public record RegistryListeners(List<String> urls, String loopbackId) {
    public static final String KEY = "moldau.registry.addresses";
    public static final RegistryListeners NONE = new RegistryListeners(List.of(), "");

    private static final Pattern URL = Pattern.compile("(https?)://(.+):(\\d+)");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");
    private static final Pattern WILDCARD = Pattern.compile("0\\.0\\.0\\.0|\\[::]");

    /// The value is the id and then the URLs, separated by spaces.
    public List<Config> encode() {
        if (urls.isEmpty()) return List.of();
        return List.of(Config.DEFAULT.withName(KEY).withReadOnly(true)
                .withValue(loopbackId + " " + String.join(" ", urls)));
    }

    public static RegistryListeners decode(List<Config> rows) {
        return rows.stream().filter(each -> each.name().equals(KEY) && each.value() != null).findFirst()
                .map(each -> List.of(each.value().split(" ", -1)))
                .map(words -> new RegistryListeners(words.subList(1, words.size()), words.getFirst())).orElse(NONE);
    }

    /// Returns the URLs at which a client's password reaches this broker and nobody else: those with TLS, and those on
    /// a loopback address that the client shares.
    ///
    /// @param brokerHost as the broker advertises it to the client
    public List<String> safeUrls(String brokerHost, String clientsLoopbackId) {
        boolean isLocal = loopbackId.equals(clientsLoopbackId);
        return urls.stream().map(URL::matcher).filter(Matcher::matches)
                .flatMap(url -> safe(url, brokerHost, isLocal)).toList();
    }

    private static Stream<String> safe(Matcher url, String brokerHost, boolean isLocal) {
        if (LOOPBACK.matcher(url.group(2)).matches()) return isLocal ? Stream.of(url.group()) : Stream.empty();
        if (url.group(1).equals("http")) return Stream.empty();
        if (!WILDCARD.matcher(url.group(2)).matches()) return Stream.of(url.group());
        return Stream.of("https://" + (brokerHost.contains(":") ? "[" + brokerHost + "]" : brokerHost) + ":"
                + url.group(3));
    }
}
