package moldau.cli.kafka;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.security.auth.KafkaPrincipal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.acl.PrincipalName;

/// `kafka-delegation-tokens.sh`: creates, renews, expires and describes delegation tokens (KIP-48).
final class KafkaDelegationTokens {
    private static final String ROW = "%n%-15s %-30s %-15s %-15s %-25s %-15s %-15s %-15s%n";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm").withZone(ZoneId.systemDefault());
    private static final String[] ACTIONS = {"--create", "--renew", "--expire", "--describe"};

    private final Arguments given;
    private final PrintStream out;
    private final ClusterAdmin admin;

    private KafkaDelegationTokens(Arguments given, PrintStream out, ClusterAdmin admin) {
        this.given = given;
        this.out = out;
        this.admin = admin;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, Tool.grammar(
                "kafka-delegation-tokens.sh --create|--renew|--expire|--describe")
                .flag("--create", "create a token").flag("--renew", "renew a token")
                .flag("--expire", "expire a token").flag("--describe", "list tokens")
                .value("--owner-principal", "User:name", "the owner of the token, such as User:alice")
                .value("--renewer-principal", "User:name", "a principal that may renew the token")
                .value("--max-life-time-period", "ms", "the token's maximum lifetime; -1 uses the cluster's maximum")
                .value("--renew-time-period", "ms", "how long to extend the token; -1 uses the cluster's default")
                .value("--expiry-time-period", "ms", "the time until the token expires; -1 expires it now")
                .value("--hmac", "text", "the token's HMAC, in Base64"), words);
        if (given == null) return Exit.OK;
        Tool.needs(given, "--bootstrap-server", "--command-config");
        if (Stream.of(ACTIONS).filter(given::has).count() != 1) {
            throw given.grammar().misused(
                    "Choose one action: --create, --renew, --expire or --describe.");
        }
        if (given.has("--create")) Tool.needs(given, "--max-life-time-period");
        if (given.has("--renew")) Tool.needs(given, "--hmac", "--renew-time-period");
        if (given.has("--expire")) Tool.needs(given, "--hmac", "--expiry-time-period");
        try (ClusterClients cluster = Tool.open(terminal, given)) {
            new KafkaDelegationTokens(given, terminal.out(), cluster.admin()).run();
            return Exit.OK;
        } catch (Refused | Unreachable e) {
            return Tool.failed(terminal, "Error while executing delegation token command : ", e);
        }
    }

    private void run() {
        if (given.has("--create")) create();
        else if (given.has("--renew")) renew();
        else if (given.has("--expire")) expire();
        else describe();
    }

    private void create() {
        List<KafkaPrincipal> renewers = principals("--renewer-principal");
        long lifeMs = given.number("--max-life-time-period", -1);
        out.println("Calling create token operation with renewers :" + texts(renewers)
                + " , max-life-time-period :" + lifeMs);
        List<KafkaPrincipal> owners = principals("--owner-principal");
        var made = admin.tokens().create(owners.isEmpty() ? null : owners.getFirst(), renewers, lifeMs);
        out.println("Created delegation token with tokenId : " + made.tokenId());
        head();
        row(made.tokenId(), made.hmac(), made.principalType() + ":" + made.principalName(),
                made.tokenRequesterPrincipalType() + ":" + made.tokenRequesterPrincipalName(), texts(renewers),
                made.issueTimestampMs(), made.expiryTimestampMs(), made.maxTimestampMs());
    }

    private void renew() {
        String hmac = given.get("--hmac", "");
        long periodMs = given.number("--renew-time-period", -1);
        out.println("Calling renew token operation with hmac :" + hmac + " , renew-time-period :" + periodMs);
        long expiryMs = admin.tokens().renew(bytes(hmac), periodMs);
        out.println("Completed renew operation. New expiry date : " + time(expiryMs));
    }

    private void expire() {
        String hmac = given.get("--hmac", "");
        long periodMs = given.number("--expiry-time-period", -1);
        out.println("Calling expire token operation with hmac :" + hmac + " , expire-time-period :" + periodMs);
        long expiryMs = admin.tokens().expire(bytes(hmac), periodMs);
        out.println("Completed expire operation. New expiry date : " + time(expiryMs));
    }

    private void describe() {
        List<KafkaPrincipal> owners = principals("--owner-principal");
        out.println(owners.isEmpty() ? "Calling describe token operation for current user."
                : "Calling describe token operation for owners: " + texts(owners));
        var tokens = admin.tokens().describe(owners.isEmpty() ? null : owners);
        out.println("Total number of tokens : " + tokens.size());
        head();
        for (var each : tokens) {
            row(each.tokenId(), each.hmac(), each.principalType() + ":" + each.principalName(),
                    each.tokenRequesterPrincipalType() + ":" + each.tokenRequesterPrincipalName(),
                    texts(each.renewers().stream()
                            .map(one -> new KafkaPrincipal(one.principalType(), one.principalName())).toList()),
                    each.issueTimestamp(), each.expiryTimestamp(), each.maxTimestamp());
        }
    }

    private void head() {
        out.printf(ROW, "TOKENID", "HMAC", "OWNER", "REQUESTER", "RENEWERS", "ISSUEDATE", "EXPIRYDATE", "MAXDATE");
    }

    private void row(String id, byte[] hmac, String owner, String requester, String renewers, long... timesMs) {
        out.printf(ROW, id, Base64.getEncoder().encodeToString(hmac), owner, requester, renewers,
                time(timesMs[0]), time(timesMs[1]), time(timesMs[2]));
    }

    private static String time(long ms) {
        return TIME.format(Instant.ofEpochMilli(ms));
    }

    private byte[] bytes(String hmac) {
        try {
            return Base64.getDecoder().decode(hmac);
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused("--hmac is not valid Base64");
        }
    }

    private List<KafkaPrincipal> principals(String option) {
        var principals = new ArrayList<KafkaPrincipal>();
        for (String each : given.all(option)) {
            PrincipalName parsed = PrincipalName.parse(each);
            if (parsed == null) {
                throw given.grammar().misused(
                        "expected a string in format principalType:principalName but got " + each);
            }
            principals.add(new KafkaPrincipal(parsed.type(), parsed.name()));
        }
        return principals;
    }

    private static String texts(List<KafkaPrincipal> principals) {
        return principals.stream().map(KafkaPrincipal::toString).toList().toString();
    }
}
