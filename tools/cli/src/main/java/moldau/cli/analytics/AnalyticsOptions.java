package moldau.cli.analytics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.PageRules;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.logs.LogImport;
import moldau.analytics.report.Funnel;
import moldau.analytics.service.AnalyticsService;
import moldau.analytics.service.AnalyticsSettings;
import moldau.analytics.service.AnalyticsTopics;
import moldau.base.Endpoint;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.base.os.DurableFile;
import moldau.base.os.WholeFile;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.http.HttpListener;

/// The options of `moldau analytics`. A method throws [IllegalArgumentException] for a value that makes no sense.
final class AnalyticsOptions {
    static final String PASSWORD_VARIABLE = "MOLDAU_ANALYTICS_PASSWORD";
    private static final int PASSWORD_LENGTH_MIN = 8;
    /// Two years and a month, so that the last twelve months can be compared with the twelve before.
    private static final int RETENTION_DAYS = 760;
    private static final int RETENTION_DAYS_MAX = 36_500;
    private static final int EVENTS_PER_MINUTE = 600;

    private final Terminal terminal;
    private final Arguments given;
    private final TrackedSites sites;

    AnalyticsOptions(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
        List<String> names = commaSeparated("--site").stream().map(TrackedSites::name).distinct().toList();
        if (names.isEmpty()) throw new IllegalArgumentException("name the site to count, as in --site example.com");
        sites = new TrackedSites(names, false);
    }

    static Grammar grammar() {
        return Session.grammar("moldau analytics --site HOST [--import] [LOG...]")
                .value("--site", "host", "a site to count, with its subdomains; can be repeated")
                .value("--listen", "host:port", "where page views are received (default: 127.0.0.1:9180)")
                .value("--dashboard", "host:port", "where the dashboard is served (default: 127.0.0.1:9181)")
                .flag("--plaintext", "serve the dashboard on a network, although its password then travels unencrypted")
                .value("--password-file", "file",
                        "holds the dashboard's password (default: " + PASSWORD_VARIABLE + ", or a generated one)")
                .value("--trusted-proxy", "network", "a proxy on another machine, such as 10.0.0.0/8; can be repeated")
                .value("--country-header", "name", "the header in which the proxy names the country")
                .value("--country-file", "file", "a MaxMind DB file (.mmdb) in which countries are looked up")
                .value("--funnel", "[site=]steps", "pages and custom events, such as /pricing,Signup; one per site")
                .value("--exclude-path", "path", "pages that are not counted, such as /admin/*; can be repeated")
                .value("--exclude-address", "network",
                        "visitors who are not counted, such as 192.0.2.0/24; can be repeated")
                .value("--id-path", "path",
                        "pages whose names have a random id that is no secret, such as /commit/*; can be repeated")
                .value("--page-parameter", "name", "a query parameter that tells pages apart; can be repeated")
                .value("--follow", "[site=]file", "an access log to read as it grows; can be repeated")
                .flag("--import", "import the access logs, each written as [site=]file, and exit")
                .value("--time-zone", "zone", "where days end, such as Europe/Prague (default: the machine's)")
                .value("--retention-days", "days", "how long page views are kept (default: " + RETENTION_DAYS + ")")
                .value("--rate-limit", "events", "per minute and client address (default: " + EVENTS_PER_MINUTE + ")")
                .value("--name", "name", "the application id, and the prefix of the topics (default: analytics)")
                .value("--dir", "directory", "holds the daily salts and the password (default: moldau-analytics)");
    }

    private List<String> commaSeparated(String option) {
        return given.all(option).stream().flatMap(each -> Stream.of(each.split(","))).toList();
    }

    private Path directory() {
        return Path.of(given.get("--dir", "moldau-analytics"));
    }

    AnalyticsSettings settings() throws IOException {
        Map<String, String> connection = Session.settings(terminal, given);
        if (connection.get("bootstrap.servers").isEmpty()) {
            connection.put("bootstrap.servers", Session.withPorts(NodeFolders.addressHere()));
        }
        String name = given.get("--name", "analytics");
        if (!name.matches("[a-zA-Z0-9._-]{1,100}")) {
            throw new IllegalArgumentException("--name takes up to 100 letters, digits, dots, underscores and hyphens");
        }
        int days = given.integer("--retention-days", RETENTION_DAYS, 1);
        if (days > RETENTION_DAYS_MAX) {
            throw new IllegalArgumentException("--retention-days must be at most " + RETENTION_DAYS_MAX);
        }
        return new AnalyticsSettings(connection, AnalyticsTopics.named(name), directory(), sites, zone(),
                Duration.ofDays(days), new TrustedProxies(commaSeparated("--trusted-proxy")),
                given.has("--country-file") ? CountryFile.open(Path.of(given.get("--country-file", "")))
                        : CountryFile.NONE,
                new PageRules(commaSeparated("--page-parameter"), commaSeparated("--exclude-path"),
                        commaSeparated("--exclude-address"), commaSeparated("--id-path")));
    }

    private ZoneId zone() {
        String name = given.get("--time-zone", ZoneId.systemDefault().getId());
        try {
            ZoneId zone = ZoneId.of(name);
            // Browsers know a fixed offset only in the form +01:00, and UTC only by that name.
            if (ZoneId.getAvailableZoneIds().contains(name)) return zone;
            return zone.normalized().getId().equals("Z") ? ZoneId.of("UTC") : zone.normalized();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("--time-zone takes a name such as Europe/Prague, not '" + name + "'", e);
        }
    }

    AnalyticsService.Serving serving() throws IOException {
        var funnels = new HashMap<String, Funnel>();
        for (String each : given.all("--funnel")) {
            String site = siteBefore(each);
            Funnel funnel = Funnel.parse(site == null ? each : each.substring(each.indexOf('=') + 1));
            if (site != null) funnels.put(site, funnel);
            else sites.names().forEach(name -> funnels.putIfAbsent(name, funnel));
        }
        return new AnalyticsService.Serving(place("--listen", "127.0.0.1:9180"), dashboard(), password(),
                given.get("--country-header", ""), given.integer("--rate-limit", EVENTS_PER_MINUTE, 1), funnels,
                logs(given.all("--follow")));
    }

    /// The dashboard has no TLS, so on a network it needs a reverse proxy or the user's consent.
    private HttpListener.Place dashboard() {
        HttpListener.Place place = place("--dashboard", "127.0.0.1:9181");
        if (new Endpoint(place.host(), place.port()).isLoopback() || given.has("--trusted-proxy")
                || given.has("--plaintext")) return place;
        throw new IllegalArgumentException("a dashboard on " + place.host() + " would get its password unencrypted:"
                + " put a proxy with HTTPS in front and name it with --trusted-proxy, or add --plaintext");
    }

    /// The site in `SITE=VALUE`; null if the text does not start with a host name and an equals sign.
    private String siteBefore(String text) {
        if (!text.matches("[\\p{L}\\p{N}._-]+=.*")) return null;
        String site = TrackedSites.name(text.substring(0, text.indexOf('=')));
        if (sites.names().contains(site)) return site;
        throw new IllegalArgumentException("'" + text + "' is for the site " + site + ", which no --site names");
    }

    List<LogImport.Source> logs(List<String> words) {
        return words.stream().map(word -> {
            String site = siteBefore(word);
            if (site != null) return new LogImport.Source(Path.of(word.substring(word.indexOf('=') + 1)), site);
            return new LogImport.Source(Path.of(word), sites.names().size() == 1 ? sites.names().getFirst() : null);
        }).toList();
    }

    private HttpListener.Place place(String option, String otherwise) {
        String text = given.get(option, otherwise);
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        if (colon == 0 || !port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException(option + " takes a port or host:port, not '" + text + "'");
        }
        String host = colon < 0 ? "127.0.0.1" : text.substring(0, colon).replaceAll("^\\[|]$", "");
        return new HttpListener.Place(host, Integer.parseInt(port), false, null);
    }

    /// @return null if the password comes from the environment
    Path passwordFile() {
        if (given.has("--password-file")) return Path.of(given.get("--password-file", ""));
        return terminal.environment().containsKey(PASSWORD_VARIABLE) ? null : directory().resolve("password");
    }

    private String password() throws IOException {
        Path file = passwordFile();
        if (file != null && !given.has("--password-file") && !Files.exists(file)) {
            if (!Files.isDirectory(directory())) DurableFile.PRIVATE.createDirectories(directory());
            DurableFile.SECRET.create(file, (HttpListener.random() + "\n").getBytes(UTF_8));
        }
        String password = (file == null ? terminal.environment().get(PASSWORD_VARIABLE) : text(file)).strip();
        if (password.length() < PASSWORD_LENGTH_MIN) {
            throw new IllegalArgumentException("the password needs at least " + PASSWORD_LENGTH_MIN + " characters");
        }
        return password;
    }

    private static String text(Path file) throws IOException {
        try {
            return Utf8Text.of(WholeFile.read(file, InputLimit.KEY_FILE));
        } catch (CharConversionException | InputLimit.Exceeded e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
