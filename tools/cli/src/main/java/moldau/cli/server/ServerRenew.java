package moldau.cli.server;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.tls.Authority;
import moldau.cli.local.SecretFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau server renew`: gives the local secure node a new key and certificate. The CA stays the same, so clients need
/// no change. A running node reloads the certificate automatically.
public final class ServerRenew {
    private static final String USAGE =
            "moldau server renew [--host name] [--join host:port] [--token-file file]";

    private final SecureFolder folder = new SecureFolder();
    private final X509Certificate old = folder.certificate("node.pem");
    private final KeyPair keys = Authority.newKeys();

    private ServerRenew() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, new Grammar(USAGE)
                .value("--host", "name", "another host name or IPv4 address for the certificate; can be repeated")
                .value("--join", "host:port",
                        "on a node without ca.key: the address that `moldau server invite` prints")
                .value("--token-file", "file", "read the join token from this file (default: prompt for it)")
                .withHelp(), words);
        if (given == null) return Exit.OK;
        given.require("--token-file", "--join");
        given.exclude("--host", "--join");
        for (String each : given.all("--host")) {
            if (!each.matches(Invitations.HOST)) {
                throw given.grammar().misused("'" + each + "' is not a valid host name");
            }
        }
        var renewal = new ServerRenew();
        try {
            renewal.install(terminal, given.has("--join") ? renewal.invited(terminal, given) : renewal.issued(given));
        } catch (GeneralSecurityException e) {
            throw renewal.folder.damaged(e);
        }
        return Exit.OK;
    }

    private String issued(Arguments given) throws GeneralSecurityException {
        if (!folder.hasAuthority()) {
            throw Failure.of(Exit.NOT_FOUND, "M-2003 NO_SUCH_FILE", folder.file("ca.key")
                    + " is missing here: the first node has it and issues the certificates")
                    .hint("there", "moldau server invite")
                    .hint("then here", "moldau server renew --join HOST:PORT, with the address that it prints");
        }
        var hosts = new ArrayList<>(hosts(old));
        hosts.addAll(given.all("--host"));
        return folder.authority().issue(Securing.wish(old.getSubjectX500Principal().getName(), hosts),
                keys.getPublic());
    }

    private String invited(Terminal terminal, Arguments given) throws GeneralSecurityException {
        JoinToken token = JoinToken.asked(terminal, given);
        if (!MessageDigest.isEqual(token.authority(), JoinToken.print(folder.certificate("ca.pem")))) {
            throw Failure.of(Exit.DENIED, "M-2027 NOT_INVITED",
                    "the join token belongs to a different cluster than this node");
        }
        // The certificate's first subject alternative name is the host on which the node listens.
        return new JoinClient(given.get("--join", "")).redeem(token, hosts(old).getFirst(), keys, _ -> { })
                .welcome().certificate();
    }

    private void install(Terminal terminal, String certificate) throws GeneralSecurityException {
        X509Certificate made = Authority.certificate(certificate);
        SecretFile.write(folder.file("node.pem"), Authority.keyPem(keys) + certificate);
        terminal.out().println(folder.file("node.pem") + " was renewed for " + String.join(", ", hosts(made))
                + "; a running node loads it within ten seconds");
        X509Certificate authority = folder.certificate("ca.pem");
        terminal.out().println("  it expires on " + end(made) + ", and its CA on " + end(authority));
    }

    private static LocalDate end(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC);
    }

    private static List<String> hosts(X509Certificate certificate) throws GeneralSecurityException {
        var names = certificate.getSubjectAlternativeNames();
        if (names == null) throw new GeneralSecurityException("node.pem names no host");
        return names.stream().map(each -> String.valueOf(each.get(1))).toList();
    }
}
