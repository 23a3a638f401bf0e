package moldau.http;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.base.failure.InputLimit;
import moldau.client.Refused;
import moldau.records.json.PlainJson;
import moldau.wire.Errors;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Fields;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/// One HTTP request and its response, which can be sent only once.
public final class Call {
    private static final String NOTICE = "Moldau-Notice";
    /// Servers and proxies limit the headers of a response to a few kilobytes.
    private static final int NOTICE_CHARS_MAX = 1_500;

    /// Writes an object or a list.
    @FunctionalInterface
    public interface Body {
        void write(JsonGenerator json) throws IOException;
    }

    /// Larger requests are refused.
    public static final int BODY_BYTES_MAX = InputLimit.HTTP_BODY.max();
    /// The memory charged per byte of a request body, which is held in a growing buffer, as an array and as text.
    private static final int BODY_COPIES = 4;
    /// Bodies are written in pieces of this size, because the JDK copies a whole write into native memory, however
    /// little the socket accepts.
    public static final int PIECE_BYTES = 64 << 10;
    private static final int READ_BYTES = 16 << 10;
    private static final int DROP_BYTES = 2 << 10;
    private static final Duration DROP_TIME_MAX = Duration.ofSeconds(10);
    private static final String BEARER = "Bearer ";
    private static final JsonFactory JSON = new JsonFactory();

    private final Request request;
    private final Response response;
    private final Map<String, String> parts;
    private final ServiceContext context;
    private final ServiceMemory.Charge charge;
    private final List<Runnable> endings;
    private final CallAudit audit;
    private Fields query;
    /// Null unless the caller has authenticated with a token.
    private BooleanSupplier hasExpired;
    private BooleanSupplier passwordIsValid = () -> true;

    Call(Request request, Response response, ServiceContext context) {
        this.context = context;
        this.charge = context.memory().open(ServiceMemory.Use.WORK);
        this.endings = new ArrayList<>();
        this.audit = new CallAudit(request, context);
        this.request = request;
        this.response = response;
        this.parts = Map.of();
    }

    private Call(Call same, Map<String, String> parts) {
        this.context = same.context;
        this.charge = same.charge;
        this.endings = same.endings;
        this.audit = same.audit;
        this.hasExpired = same.hasExpired;
        this.passwordIsValid = same.passwordIsValid;
        this.request = same.request;
        this.response = same.response;
        this.parts = parts;
    }

    /// Returns the path parameter that the route's pattern declares as `{name}`.
    public String part(String name) {
        return parts.get(name);
    }

    /// Returns the same request with the path parameters of its route.
    Call with(Map<String, String> parts) {
        return new Call(this, parts);
    }

    /// Returns the builder of this request's audit entry.
    public CallAudit audit() {
        return audit;
    }

    public ServiceMemory memory() {
        return context.memory();
    }

    /// Returns the request's memory reservation, which is released when the request ends.
    public ServiceMemory.Charge charge() {
        return charge;
    }

    /// Registers a callback that runs when the request ends, whether it succeeds or fails.
    void onEnd(Runnable ending) {
        endings.add(ending);
    }

    /// Says that the caller has authenticated with a token, whose expiry ends a request that is still running.
    void lastsUntil(BooleanSupplier tokenHasExpired) {
        hasExpired = tokenHasExpired;
    }

    /// Says how to tell that the caller's password is no longer valid, which ends a request that is still running.
    void lastsWhile(BooleanSupplier isValid) {
        passwordIsValid = isValid;
    }

    /// Whether the caller has authenticated with a token. The caller's next request may then reach another node.
    public boolean hasToken() {
        return hasExpired != null;
    }

    /// A request that can go on for long calls this as it goes.
    ///
    /// @throws Refusal with 401 if the caller's token has expired, or the password is no longer valid
    public void checkCredential() {
        if (hasTokenExpired()) throw new Refusal(401, "the token has expired");
        if (!passwordIsValid.getAsBoolean()) throw new Refusal(401, "the password is no longer valid");
    }

    /// Runs an operation on a Kafka client that outlives requests. Retries if the client reports a leftover
    /// authentication failure, from the time between the expiry of the caller's previous token and this request.
    public <T> T withPresentToken(Supplier<T> use) {
        while (true) {
            try {
                return use.get();
            } catch (Refused e) {
                if (!isOfEarlierToken(e)) throw e;
            }
        }
    }

    private boolean isOfEarlierToken(Refused failure) {
        return hasToken() && !hasTokenExpired() && failure.code() == Errors.SASL_AUTHENTICATION_FAILED
                && failure.getMessage().contains(CallerTokens.EXPIRED);
    }

    private boolean hasTokenExpired() {
        return hasExpired != null && hasExpired.getAsBoolean();
    }

    /// The token in the header `Authorization`; null if there is none.
    public String bearerToken() {
        String header = header("Authorization");
        boolean isBearer = header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return isBearer ? header.substring(BEARER.length()).strip() : null;
    }

    /// Tells a program that gets 401 how to authenticate.
    public void challenge() {
        with("WWW-Authenticate", bearerToken() == null ? "Basic realm=\"Moldau\", charset=\"UTF-8\""
                : "Bearer realm=\"Moldau\", error=\"invalid_token\"");
    }

    /// Returns the refusal for a caller who has not sent the token of a [moldau.base.os.TokenFile].
    public Refusal withoutToken(String file) {
        with("WWW-Authenticate", "Bearer realm=\"Moldau\"");
        return new Refusal(401, "send the header `Authorization: Bearer TOKEN`, with the content of " + file);
    }

    /// Keeps the caller's Kafka clients open for work that continues after the response. Run the returned callback to
    /// release them.
    public Runnable holdClients() {
        List<Runnable> later = List.copyOf(endings).reversed();
        endings.clear();
        return () -> later.forEach(Runnable::run);
    }

    void end() {
        try (charge) {
            endings.reversed().forEach(Runnable::run);
        }
    }

    /// Reports a failure that is neither the caller's nor the cluster's.
    public void reportBug(Throwable bug) {
        context.bugs().accept("HTTP " + method() + " " + path(), bug);
    }

    /// Returns the service's context, for work that continues after the response.
    public ServiceContext context() {
        return context;
    }

    /// Whether a failure only means that the caller has gone, or has stopped reading or sending.
    public static boolean isOfConnection(Throwable failure) {
        return failure instanceof IOException || failure instanceof JacksonIOException
                || failure instanceof UncheckedIOException;
    }

    public String method() {
        return request.getMethod();
    }

    /// Returns the request's path, without the query.
    public String path() {
        return Request.getPathInContext(request);
    }

    /// Path and query, encoded as they were sent.
    public String target() {
        return request.getHttpURI().getPathQuery();
    }

    /// Returns the query string with its leading question mark, or an empty string if there is none.
    public String search() {
        String query = request.getHttpURI().getQuery();
        return query == null || query.isEmpty() ? "" : "?" + query;
    }

    /// Splits the path into segments and then decodes them, so that an encoded slash stays inside its segment.
    String[] parts() {
        String[] parts = path().split("/", -1);
        for (int i = 0; i < parts.length; i++) {
            // URLDecoder would turn a plus into a space, which is wrong in a path.
            parts[i] = URLDecoder.decode(parts[i].replace("+", "%2B"), StandardCharsets.UTF_8);
            if (parts[i].chars().anyMatch(each -> each < ' ' || each == 0x7f)) {
                throw new Refusal(400, "the path must not contain a control character");
            }
        }
        return parts;
    }

    /// Returns a query parameter, or `otherwise` if it is absent.
    public String query(String name, String otherwise) {
        if (query == null) query = Request.extractQueryParameters(request);
        String value = query.getValue(name);
        return value == null ? otherwise : value;
    }

    /// Returns an integer query parameter, or `otherwise` if it is absent. A value outside `[least, most]` is refused.
    public long number(String name, long otherwise, long least, long most) {
        String text = query(name, null);
        if (text == null || text.isEmpty()) return otherwise;
        try {
            long number = Long.parseLong(text.strip());
            if (number >= least && number <= most) return number;
        } catch (NumberFormatException e) {
            throw new Refusal(400, name + " must be an integer, not " + text);
        }
        throw new Refusal(400, name + " must be from " + least + " to " + most + ", not " + text);
    }

    public String header(String name) {
        return request.getHeaders().get(name);
    }

    /// The values of a header that holds a list, from all lines with that name and in their order.
    public List<String> headerValues(String name) {
        return request.getHeaders().getCSV(name, false);
    }

    /// Returns a cookie's value, or null if the request has no such cookie.
    public String cookie(String name) {
        for (HttpCookie each : Request.getCookies(request)) if (each.getName().equals(name)) return each.getValue();
        return null;
    }

    List<String> cookieNames() {
        return Request.getCookies(request).stream().map(HttpCookie::getName).toList();
    }

    /// Sets a cookie with `HttpOnly` and `SameSite=Strict`.
    ///
    /// @param value empty to delete the cookie
    public Call keep(String name, String value) {
        boolean isHttpsAtProxy = isFromTrustedProxy()
                && headerValues("X-Forwarded-Proto").stream().limit(1).anyMatch("https"::equalsIgnoreCase);
        return keep(name, value, request.isSecure() || isHttpsAtProxy);
    }

    /// @param isSecure whether the browser uses https, which a reverse proxy may hide from the node
    Call keep(String name, String value, boolean isSecure) {
        String more = isSecure ? "; Secure" : "";
        response.getHeaders().add(HttpHeader.SET_COOKIE, name + "=" + value + "; Path=/; HttpOnly; SameSite=Strict"
                + (value.isEmpty() ? "; Max-Age=0" : "") + more);
        return this;
    }

    /// Sends the browser to another page of this console.
    public void lead(String to) throws IOException {
        response.getHeaders().put(HttpHeader.LOCATION, to).put(HttpHeader.CACHE_CONTROL, "no-store");
        status(303);
        Content.Sink.write(response, true, ByteBuffer.allocate(0));
    }

    /// Returns the listener's port. Cookie names include it, because browsers share cookies among all ports of a host.
    public int port() {
        return Request.getLocalPort(request);
    }

    /// Returns the caller's IP address.
    public String client() {
        return context.proxies().caller(request);
    }

    boolean isFromTrustedProxy() {
        return context.proxies().trustsPeerOf(request);
    }

    /// Whether the request says that it came through a proxy. Any caller can say so.
    public boolean isForwarded() {
        return Stream.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto")
                .anyMatch(name -> header(name) != null);
    }

    /// The length of the body in bytes; -1 if the request does not say.
    public long length() {
        return request.getLength();
    }

    /// `http` or `https`.
    public String scheme() {
        return request.isSecure() ? "https" : "http";
    }

    /// The body as it arrives. The caller must limit what it keeps.
    public InputStream input() {
        return new ArrivingBody(request);
    }

    /// Reads the whole request body, up to [#BODY_BYTES_MAX]. Memory is reserved as the body arrives, and then for
    /// parsing it as JSON.
    public byte[] body() throws IOException {
        if (request.getLength() > BODY_BYTES_MAX) throw tooLarge();
        var body = new ByteArrayOutputStream();
        byte[] piece = new byte[length() < 0 ? READ_BYTES : Math.clamp(length(), 1, READ_BYTES)];
        InputStream in = input();
        for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
            if (body.size() + count > BODY_BYTES_MAX) throw tooLarge();
            charge.add((long) count * BODY_COPIES);
            body.write(piece, 0, count);
        }
        byte[] whole = body.toByteArray();
        charge.add(PlainJson.treeBytes(whole));
        return whole;
    }

    /// Drops the rest of the body, after the response. Many clients read the response only when they have sent all, and
    /// would see a broken connection instead of the refusal.
    void dropRest() {
        if (length() <= 0 && header("Transfer-Encoding") == null) return;
        long endNanos = System.nanoTime() + DROP_TIME_MAX.toNanos();
        byte[] piece = new byte[DROP_BYTES];
        try (InputStream in = input()) {
            for (int count = 0; count >= 0 && System.nanoTime() - endNanos < 0; ) count = in.read(piece);
        } catch (IOException | RuntimeException _) {
            // The response has been sent, and the connection ends.
        }
    }

    private static Refusal tooLarge() {
        return new Refusal(413, InputLimit.HTTP_BODY.refusal("the body"));
    }

    public void json(Body body) throws IOException {
        json("application/json", body);
    }

    /// Sends the body while it is written.
    public void json(String type, Body body) throws IOException {
        json(200, type, body);
    }

    public void json(int status, String type, Body body) throws IOException {
        json(status, type, 0, body);
    }

    /// If the body fails, nothing is closed, because closing would complete the JSON and the response.
    ///
    /// @param gatheredBytes so much of the body may wait for one write; the caller has reserved that memory
    public void json(int status, String type, int gatheredBytes, Body body) throws IOException {
        head(status, type).put(HttpHeader.CACHE_CONTROL, "no-store");
        var out = new JsonBodyStream(response, Math.min(gatheredBytes, PIECE_BYTES));
        JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out);
        body.write(json);
        // Closing also completes what the body has left open, which may take a write of its own.
        if (json.streamWriteContext().inRoot()) out.expectLastPiece();
        json.close();
    }

    /// Writes the bytes of a file.
    @FunctionalInterface
    public interface Download {
        void write(OutputStream out) throws IOException;
    }

    /// Sends a file while it is written. If writing fails, the connection is broken, so that the browser does not take
    /// what it has for the whole file.
    public void download(String type, String name, Download content) throws IOException {
        head(200, type).put(HttpHeader.CACHE_CONTROL, "no-store")
                .put("Content-Disposition", "attachment; filename=\"" + name.replaceAll("[^\\w.-]", "_") + "\"");
        OutputStream out = Response.asBufferedOutputStream(request, response);
        try {
            content.write(new FilterOutputStream(out) {
                @Override
                public void write(byte[] bytes, int from, int count) throws IOException {
                    checkCredential();
                    out.write(bytes, from, count);
                }
            });
        } catch (RuntimeException e) {
            abort(e);
            throw e;
        }
        out.close();
    }

    /// Begins a response without a length. Each write is sent at once, and blocks while the client does not read.
    public OutputStream stream(String type) {
        head(200, type).put(HttpHeader.CACHE_CONTROL, "no-store");
        return new FilterOutputStream(Content.Sink.asOutputStream(response)) {
            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                for (int at = 0; at < count; at += PIECE_BYTES) {
                    out.write(bytes, from + at, Math.min(PIECE_BYTES, count - at));
                }
            }
        };
    }

    public void noContent() throws IOException {
        status(204);
        Content.Sink.write(response, true, ByteBuffer.allocate(0));
    }

    /// Whether the status has been sent.
    public boolean isAnswered() {
        return response.isCommitted();
    }

    /// Whether the caller has closed its side of the connection. Ask only between the body's end and the response.
    public boolean hasCallerClosed() throws IOException {
        int count = request.getConnectionMetaData().getConnection().getEndPoint().fill(BufferUtil.allocate(1));
        // A byte that was read belongs to a pipelined request. Close the connection, so that the client repeats that
        // request.
        if (count > 0) with("Connection", "close");
        return count < 0;
    }

    /// Breaks the connection, so that the client does not take what it has received for a whole response.
    public void abort(Throwable why) {
        request.getConnectionMetaData().getConnection().getEndPoint().close(why);
    }

    /// Sends a complete response.
    ///
    /// @param type the content type, including its charset
    public void send(int status, String type, byte[] bytes) throws IOException {
        head(status, type).put(HttpHeader.CONTENT_LENGTH, bytes.length);
        int at = 0;
        for (; bytes.length - at > PIECE_BYTES; at += PIECE_BYTES) {
            Content.Sink.write(response, false, ByteBuffer.wrap(bytes, at, PIECE_BYTES));
        }
        Content.Sink.write(response, true, ByteBuffer.wrap(bytes, at, bytes.length - at));
    }

    public void text(int status, String text) throws IOException {
        send(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /// Sends an error response: a JSON object with the message in `error`.
    void refuse(int status, String message) throws IOException {
        response.getHeaders().remove("Content-Disposition");
        if (status == 503) with("Retry-After", "1");
        if (status == 401 && bearerToken() != null) challenge();
        head(status, "application/json").put(HttpHeader.CACHE_CONTROL, "no-store");
        try (OutputStream out = Response.asBufferedOutputStream(request, response);
                JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject();
            json.writeStringProperty("error", message);
            json.writeEndObject();
        }
    }

    /// Sets a response header. Call this before the response is sent.
    public Call with(String header, String value) {
        response.getHeaders().put(header, value);
        return this;
    }

    /// Tells the caller something beside the response, unless that has begun. Earlier notices stay.
    public void notice(String text) {
        if (response.isCommitted()) return;
        String all = response.getHeaders().get(NOTICE) instanceof String earlier ? earlier + "; " + text : text;
        with(NOTICE, all.substring(0, Math.min(all.length(), NOTICE_CHARS_MAX)).replaceAll("[^ -~]", "?"));
    }

    /// Begins a stream of server-sent events. The page reconnects if the stream breaks.
    public Events events() {
        // Without this header, nginx holds events back until its buffer is full.
        with("X-Accel-Buffering", "no");
        return new Events(stream("text/event-stream"), () -> hasTokenExpired() || !passwordIsValid.getAsBoolean());
    }

    private org.eclipse.jetty.http.HttpFields.Mutable head(int status, String type) {
        status(status);
        return response.getHeaders().put(HttpHeader.CONTENT_TYPE, type);
    }

    private void status(int status) {
        audit.answered(status);
        response.setStatus(status);
    }
}
