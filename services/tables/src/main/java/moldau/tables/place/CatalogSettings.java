package moldau.tables.place;

import java.net.URI;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.rest.RESTUtil;
import org.apache.iceberg.rest.auth.AuthProperties;
import org.apache.iceberg.rest.auth.OAuth2Properties;

/// The settings of Iceberg's REST client: those of the user, and for the rest what follows from the catalog's URL.
public final class CatalogSettings {
    /// The public, FIPS and VPC endpoints of Glue and S3 Tables, with the service and the region as groups.
    private static final Pattern AWS_HOST = Pattern.compile("(?:vpce-[^.]+\\.)?(glue|s3tables)(?:-fips)?"
            + "\\.([a-z]+(?:-[a-z]+)+-\\d+)\\.(?:(?:vpce\\.)?amazonaws\\.com(?:\\.cn)?|api\\.aws)");
    private static final String SIGNING_NAME = "rest.signing-name";
    private static final String SIGNING_REGION = "rest.signing-region";
    private static final String DELEGATION = "X-Iceberg-Access-Delegation";
    private static final String VENDED = "vended-credentials";
    private static final String TIMEOUT_MS = "60000";
    /// A writer repeats a failed round itself, and reports the failure. The library would be silent for half a minute.
    private static final String RETRIES = "3";

    private final Map<String, String> all = new HashMap<>(Map.of("rest.client.connection-timeout-ms", TIMEOUT_MS,
            "rest.client.socket-timeout-ms", TIMEOUT_MS, "rest.client.max-retries", RETRIES,
            "rest-metrics-reporting-enabled", "false"));

    /// Where the user has set credentials for buckets.
    public enum OwnCredentials { NOWHERE, IN_VARIABLES, IN_SETTINGS }

    /// @param given by Iceberg's names
    /// @param region of the user's buckets; null if none is set
    /// @throws IllegalArgumentException if a setting is missing
    public CatalogSettings(String url, Map<String, String> given, OwnCredentials own, String region) {
        all.putAll(given);
        all.put(CatalogProperties.URI, url);
        followHost(URI.create(url));
        if (signs()) completeSigning(region);
        // The grant that gave the first token gives the next one too. Many servers lack the exchange of tokens.
        if (canLogIn()) all.putIfAbsent(OAuth2Properties.TOKEN_EXCHANGE_ENABLED, "false");
        // A signature needs credentials, so there the variables do not show what the user wants for the files.
        boolean asks = own == OwnCredentials.NOWHERE || own == OwnCredentials.IN_VARIABLES && signs();
        if (asks && delegation() == null) all.put("header." + DELEGATION, VENDED);
    }

    private void followHost(URI url) {
        Matcher host = AWS_HOST.matcher(Objects.requireNonNullElse(url.getHost(), "").toLowerCase(Locale.ROOT));
        if (!host.matches()) return;
        if (url.getPath().matches("/?")) all.put(CatalogProperties.URI, url.resolve("/iceberg").toString());
        all.putIfAbsent(AuthProperties.AUTH_TYPE, AuthProperties.AUTH_TYPE_SIGV4);
        all.putIfAbsent(SIGNING_NAME, host.group(1));
        all.putIfAbsent(SIGNING_REGION, host.group(2));
    }

    private void completeSigning(String region) {
        // The library would look for a region in a person's profiles, and ask a cloud's metadata service.
        if (all.computeIfAbsent(SIGNING_REGION, _ -> region) == null) {
            throw new IllegalArgumentException("signed requests need a region: set catalog." + SIGNING_REGION);
        }
        if (isService("s3tables") && !all.containsKey(CatalogProperties.WAREHOUSE_LOCATION)) {
            throw new IllegalArgumentException("S3 Tables needs the ARN of a table bucket in catalog.warehouse");
        }
    }

    Map<String, String> all() {
        return Map.copyOf(all);
    }

    private boolean signs() {
        return AuthProperties.AUTH_TYPE_SIGV4.equalsIgnoreCase(all.get(AuthProperties.AUTH_TYPE))
                || Boolean.parseBoolean(all.get("rest.sigv4-enabled"));
    }

    /// Whether requests are signed, and no setting of Iceberg's names the credentials for that.
    boolean signsWithKeysOfBuckets() {
        return signs() && Stream.of("rest.access-key-id", "client.credentials-provider", "client.assume-role.arn")
                .noneMatch(all::containsKey);
    }

    /// The region of Glue or S3 Tables, where their buckets are too. Null for another catalog.
    public String awsRegion() {
        return isService("glue") || isService("s3tables") ? all.get(SIGNING_REGION) : null;
    }

    /// Glue chooses no location for a new table, unless it stands in front of S3 Tables.
    boolean needsLocations() {
        return isService("glue")
                && !all.getOrDefault(CatalogProperties.WAREHOUSE_LOCATION, "").contains("s3tablescatalog");
    }

    private boolean isService(String name) {
        return signs() && name.equals(all.get(SIGNING_NAME));
    }

    /// Whether a new client gets a new token.
    boolean canLogIn() {
        return all.containsKey(OAuth2Properties.CREDENTIAL);
    }

    boolean usesHandedOutKeys() {
        return delegation() instanceof String mechanisms && mechanisms.contains(VENDED);
    }

    private String delegation() {
        return RESTUtil.configHeaders(all).entrySet().stream()
                .filter(header -> header.getKey().equalsIgnoreCase(DELEGATION)).map(Map.Entry::getValue).findFirst()
                .orElse(null);
    }
}
