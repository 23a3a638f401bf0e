package moldau.s3;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/// Tells the object store's own responses from the pages of a load balancer or proxy. Amazon's client takes any status
/// 200 for a success, and so a maintenance page for a stored object, an empty listing or an object's contents.
final class StoreResponses {
    private static final int NO_CONTENT = 204;
    private static final int EXCERPT_CHARS = 120;
    private static final Pattern ERROR = Pattern.compile("<Error[\\s>]");
    private static final Pattern RESULT = Pattern.compile("<(\\w*Result|Error|IsTruncated|UploadId|ETag)[\\s/>]");
    private static final Pattern S3_ETAG = Pattern.compile("\"?\\p{XDigit}{32}(-\\d+)?\"?");
    private static final Pattern MARKUP = Pattern.compile("(?is)<(style|script)\\b.*?(</\\1>|$)|<[^>]*(>|$)");

    private StoreResponses() {}

    /// Whether the body of this response is an object's contents, which may be large.
    static boolean hasObject(SdkHttpRequest request, SdkHttpResponse response) {
        if (request.firstMatchingHeader("Range").isEmpty() || !response.isSuccessful()) return false;
        // A page can be an object of another bucket, with all of S3's headers, but our objects are never HTML.
        String type = response.firstMatchingHeader("Content-Type").orElse("").toLowerCase(Locale.ROOT);
        if (type.contains("html")) return false;
        if (hasS3Header(response) || S3_ETAG.matcher(tagOf(response)).matches()) return true;
        // A web server sends ranges and tags of its pages too, but says what they are.
        return (type.isEmpty() || type.contains("octet-stream"))
                && (!tagOf(response).isEmpty() || response.firstMatchingHeader("Content-Range").isPresent());
    }

    /// Checks a response that does not [have an object][#hasObject].
    ///
    /// @throws ExchangeFailure if it is not the store's
    static void check(SdkHttpRequest request, SdkHttpResponse response, String body) throws ExchangeFailure {
        int status = response.statusCode();
        boolean isDetour = status == 302 || status == 303 || status == 307;
        if (response.isSuccessful()) {
            if (confirms(request, response, body)) return;
        } else if (ERROR.matcher(body).find() || body.isBlank() && !isDetour && status != 407) {
            return;
        }
        String excerpt = MARKUP.matcher(body).replaceAll(" ").replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        if (excerpt.length() > EXCERPT_CHARS) excerpt = excerpt.substring(0, EXCERPT_CHARS) + "...";
        String who = status == 407 ? "the proxy wants a user name and password that it accepts"
                : "something other than the object store has responded, such as a proxy or load balancer";
        throw new ExchangeFailure(who + " (status " + status + (excerpt.isEmpty() ? "" : ", \"" + excerpt + "\"") + ")",
                response.isSuccessful() || isDetour || CallPolicy.isBusy(status), null);
    }

    private static boolean confirms(SdkHttpRequest request, SdkHttpResponse response, String body) {
        return switch (request.method()) {
            // With some kinds of encryption, the tag is not the digest.
            case PUT -> repeatsDigest(request, response)
                    || body.isBlank() && (hasS3Header(response) || !tagOf(response).isEmpty());
            case DELETE -> response.statusCode() == NO_CONTENT || body.isBlank() && hasS3Header(response);
            default -> request.firstMatchingHeader("Range").isEmpty() && RESULT.matcher(body).find();
        };
    }

    private static boolean repeatsDigest(SdkHttpRequest request, SdkHttpResponse response) {
        return request.firstMatchingHeader("Content-MD5").map(Base64.getDecoder()::decode)
                .map(HexFormat.of()::formatHex).filter(tagOf(response).toLowerCase(Locale.ROOT)::contains).isPresent();
    }

    private static String tagOf(SdkHttpResponse response) {
        return response.firstMatchingHeader("ETag").orElse("");
    }

    private static boolean hasS3Header(SdkHttpResponse response) {
        return response.anyMatchingHeader(name -> name.toLowerCase(Locale.ROOT).startsWith("x-amz-"));
    }
}
