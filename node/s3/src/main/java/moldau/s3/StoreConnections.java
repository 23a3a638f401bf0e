package moldau.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import moldau.base.objectstore.ObjectStore.Bucket;
import moldau.s3.ProxyChoice.HttpProxy;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.Credentials;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/// The HTTP connections to a bucket or to its token service, with their proxy, their trusted CAs and the thread that
/// ends silent [exchanges][Exchange].
final class StoreConnections implements SdkHttpClient {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final long WATCH_MS_MAX = 1_000;

    /// The callers' thread pools limit the connections, so this only has to be more than they can use.
    private static final int CONNECTIONS_MAX = 4_096;

    /// The proxy of the exchange that this thread makes. Amazon's client hands nothing else to the [Routes].
    private static final ScopedValue<Optional<HttpProxy>> ROUTE = ScopedValue.newInstance();

    private final int silenceMs;
    private final ProxyChoice proxies;
    private final SdkHttpClient client;
    private final Set<Exchange> underWay = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("moldau-store-watch").daemon().factory());

    StoreConnections(Bucket bucket) {
        this.silenceMs = (int) Math.min(bucket.attemptMs(), Integer.MAX_VALUE);
        this.proxies = new ProxyChoice(bucket.route().proxy(), System.getenv());
        long watchMs = Math.clamp(silenceMs / 4, 1, WATCH_MS_MAX);
        this.client = Apache5HttpClient.builder().connectionTimeout(CONNECT).maxConnections(CONNECTIONS_MAX)
                .socketTimeout(Duration.ofMillis(Math.min(Exchange.silenceMsMax(silenceMs), Integer.MAX_VALUE)))
                // The S3 client asks for it where a body is large. The HTTP client would do so for every body.
                .expectContinueEnabled(false)
                .tlsSocketStrategy(new StoreTls(bucket.route().tls()))
                // The client's own choice of a proxy would conflict with ours.
                .proxyConfiguration(ProxyConfiguration.builder().useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false).build())
                .httpRoutePlanner(new Routes()).credentialsProvider(this::proxyLogin).build();
        watch.scheduleWithFixedDelay(
                () -> underWay.forEach(Exchange::abortIfSilent), watchMs, watchMs, TimeUnit.MILLISECONDS);
    }

    private final class Routes extends DefaultRoutePlanner {
        Routes() {
            super(null);
        }

        @Override
        protected HttpHost determineProxy(HttpHost target, HttpContext context) {
            return ROUTE.get().map(it -> new HttpHost(it.scheme(), it.host(), it.port())).orElse(null);
        }
    }

    private Credentials proxyLogin(AuthScope asking, HttpContext context) {
        return proxies.loginAt(asking.getHost(), asking.getPort())
                .map(it -> new UsernamePasswordCredentials(it.user(), it.password().reveal().toCharArray()))
                .orElse(null);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest given) {
        SdkHttpRequest request = given.httpRequest();
        Optional<HttpProxy> proxy = proxies.of(request.protocol(), request.host());
        String way = proxy.map(it -> " through the proxy " + it.host() + ":" + it.port()).orElse("");
        // Without a tunnel, the body would otherwise be sent once more after the proxy's challenge.
        HttpExecuteRequest ready = proxy.filter(it -> it.user() != null && request.protocol().equals("http"))
                .map(it -> withLogin(given, it)).orElse(given);
        return new ExecutableHttpRequest() {
            private volatile Exchange begun;

            @Override
            public HttpExecuteResponse call() throws IOException {
                begun = new Exchange(client, ready, silenceMs, way, underWay);
                return ScopedValue.where(ROUTE, proxy).call(begun::call);
            }

            @Override
            public void abort() {
                if (begun != null) begun.abort();
            }
        };
    }

    private static HttpExecuteRequest withLogin(HttpExecuteRequest given, HttpProxy proxy) {
        byte[] login = (proxy.user() + ":" + proxy.password().reveal()).getBytes(StandardCharsets.UTF_8);
        SdkHttpRequest request = given.httpRequest().toBuilder()
                .putHeader("Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login)).build();
        return HttpExecuteRequest.builder().request(request)
                .contentStreamProvider(given.contentStreamProvider().orElse(null)).build();
    }

    @Override
    public void close() {
        watch.shutdownNow();
        underWay.forEach(Exchange::abort);
        client.close();
    }
}
