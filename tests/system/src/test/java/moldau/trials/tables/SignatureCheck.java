package moldau.trials.tables;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import moldau.trials.tables.GuardedCatalog.Answer;
import moldau.trials.tables.GuardedCatalog.Request;

/// Lets only requests pass that have AWS's Signature Version 4 for one key. It shares no code with the AWS SDK.
///
/// @param scope the region and the service, with a slash between them
/// @param token of the key's session; null for none
record SignatureCheck(String scope, String id, String secret, String token) implements Function<Request, Answer> {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final Pattern HEADER =
            Pattern.compile(ALGORITHM + " Credential=(\\S+), SignedHeaders=(\\S*\\bhost\\b\\S*), Signature=(\\w+)");

    @Override
    public Answer apply(Request request) {
        try {
            return isSigned(request) ? null : Answer.error(403, "InvalidSignatureException");
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private boolean isSigned(Request request) throws GeneralSecurityException {
        Matcher header = HEADER.matcher(String.valueOf(request.headers().getFirst("Authorization")));
        if (!header.matches() || !Objects.equals(token, request.headers().getFirst("X-Amz-Security-Token"))) {
            return false;
        }
        String time = request.headers().getFirst("X-Amz-Date");
        String fullScope = time.substring(0, 8) + "/" + scope + "/aws4_request";
        byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
        for (String part : fullScope.split("/")) key = hmac(key, part);
        String signed = String.join("\n", ALGORITHM, time, fullScope, sha256(canonical(request, header.group(2))));
        return header.group(1).equals(id + "/" + fullScope)
                && header.group(3).equals(HexFormat.of().formatHex(hmac(key, signed)));
    }

    private static String canonical(Request request, String signedHeaders) throws GeneralSecurityException {
        // All services but S3 escape the path a second time.
        String path = escape(request.uri().getRawPath()).replace("%2F", "/");
        String query = Stream.ofNullable(request.uri().getRawQuery()).flatMap(all -> Stream.of(all.split("&")))
                .map(each -> each.split("=", 2))
                .map(pair -> pair[0] + "=" + escape(URLDecoder.decode(pair[1], StandardCharsets.UTF_8))).sorted()
                .collect(Collectors.joining("&"));
        String headers = Stream.of(signedHeaders.split(";"))
                .map(name -> name + ":" + String.join(",", request.headers().get(name)).replaceAll(" +", " ") + "\n")
                .collect(Collectors.joining());
        return String.join("\n", request.method(), path, query, headers, signedHeaders, sha256(request.body()));
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static String sha256(String text) throws GeneralSecurityException {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest);
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
