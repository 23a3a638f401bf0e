package moldau.cli.server;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import moldau.base.failure.Failure;
import moldau.cli.local.SecretFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Lines;
import moldau.cli.terminal.Terminal;

/// Lets invited nodes join a secure cluster. It holds a short-lived secret, and the fingerprint of the cluster's
/// CA, so that the node never sends the secret to an impostor.
///
/// @param ends the expiry time. It is encoded in whole seconds, so that the node can check it locally.
/// @param authority a prefix of the SHA-256 hash of the CA's certificate
record JoinToken(Instant ends, byte[] secret, byte[] authority) {
    private static final byte VERSION = 1;
    private static final int PART = 16;
    private static final int LENGTH = 1 + Integer.BYTES + 2 * PART;

    static JoinToken random(Instant ends, X509Certificate authority) {
        var secret = new byte[PART];
        new SecureRandom().nextBytes(secret);
        return new JoinToken(ends, secret, print(authority));
    }

    static byte[] print(X509Certificate authority) {
        try {
            return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(authority.getEncoded()), PART);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Reads what a person pasted; empty if it is no token.
    static Optional<JoinToken> read(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text.strip());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (bytes.length != LENGTH || bytes[0] != VERSION) return Optional.empty();
        var in = ByteBuffer.wrap(bytes, 1, LENGTH - 1);
        Instant ends = Instant.ofEpochSecond(Integer.toUnsignedLong(in.getInt()));
        var secret = new byte[PART];
        var authority = new byte[PART];
        in.get(secret).get(authority);
        return Optional.of(new JoinToken(ends, secret, authority));
    }

    /// Reads the token from a file, a prompt or standard input. It is never a command-line argument, because every user
    /// of the machine can read those.
    static JoinToken asked(Terminal terminal, Arguments given) {
        String text;
        if (given.has("--token-file")) {
            text = SecretFile.firstLine(given.get("--token-file", ""), "a token");
        } else if (terminal.inIsPerson() && System.console() != null) {
            terminal.err().println("Enter the join token of the first node. A cluster without TLS has none, and needs"
                    + " --plaintext.");
            char[] typed = System.console().readPassword("token: ");
            text = typed == null ? "" : new String(typed);
        } else {
            if (terminal.inIsPerson()) terminal.err().print("token: ");
            terminal.err().flush();
            text = Objects.requireNonNullElse(Lines.read(terminal.in()), "");
        }
        return read(text).orElseThrow(() -> Failure.usage(text.isBlank()
                ? "expected a join token in the first line of standard input, or --token-file"
                : "this is not a valid join token")
                .hint("on the first node", "moldau server invite")
                .hint("if the cluster has no TLS", "add --plaintext"));
    }

    /// Encodes the token for copy and paste. The text is secret, because anyone who has it can join as a node.
    String reveal() {
        byte[] bytes = ByteBuffer.allocate(LENGTH).put(VERSION).putInt((int) ends.getEpochSecond())
                .put(secret).put(authority).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public String toString() {
        return "JoinToken[ends=" + ends + "]";
    }
}
