package moldau.registry.connect;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;

/// Applies [RestAdmission] to each request of a worker's REST API.
///
/// The types of JAX-RS are in `javax` up to Kafka 3.9 and in `jakarta` since 4.0. This class serves the workers of
/// both, so it reaches those types by reflection.
public final class RestLogin implements ConnectRestExtension {
    private RestAdmission admission;
    private String jaxRs;

    @Override
    public void configure(Map<String, ?> settings) {
        admission = RestAdmission.of(settings);
    }

    @Override
    public void register(ConnectRestExtensionContext worker) {
        try {
            Method configurable = ConnectRestExtensionContext.class.getMethod("configurable");
            jaxRs = configurable.getReturnType().getPackageName().replaceFirst("core$", "");
            Class<?> filterType = type("container.ContainerRequestFilter");
            InvocationHandler handler = (_, method, arguments) -> method.getDeclaringClass() == Object.class
                    ? method.invoke(this, arguments) : filter(arguments[0]);
            Object filter = Proxy.newProxyInstance(filterType.getClassLoader(), new Class<?>[] {filterType}, handler);
            configurable.getReturnType().getMethod("register", Object.class)
                    .invoke(configurable.invoke(worker), filter);
        } catch (ReflectiveOperationException e) {
            throw new ConnectException("The REST API of this worker cannot be protected", e);
        }
    }

    private Void filter(Object request) throws ReflectiveOperationException {
        Class<?> requests = type("container.ContainerRequestContext");
        Method header = requests.getMethod("getHeaderString", String.class);
        Object path = type("core.UriInfo").getMethod("getPath", boolean.class)
                .invoke(requests.getMethod("getUriInfo").invoke(request), false);
        RestAdmission.Verdict verdict = admission.judge((String) requests.getMethod("getMethod").invoke(request),
                (String) path, (String) header.invoke(request, "Host"),
                (String) header.invoke(request, "Authorization"));
        if (verdict != RestAdmission.Verdict.ADMITTED) {
            requests.getMethod("abortWith", type("core.Response")).invoke(request, response(verdict));
        }
        return null;
    }

    private Object response(RestAdmission.Verdict verdict) throws ReflectiveOperationException {
        Class<?> builders = type("core.Response$ResponseBuilder");
        Object builder = type("core.Response").getMethod("status", int.class).invoke(null, verdict.status);
        Method header = builders.getMethod("header", String.class, Object.class);
        header.invoke(builder, "Content-Type", "application/json");
        if (verdict.status == 401) header.invoke(builder, "WWW-Authenticate", "Basic realm=\"Kafka Connect\"");
        // A worker that has forwarded the request expects Connect's own form of an error.
        builders.getMethod("entity", Object.class)
                .invoke(builder, Map.of("error_code", verdict.status, "message", verdict.message));
        return builders.getMethod("build").invoke(builder);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName(jaxRs + name, true, ConnectRestExtension.class.getClassLoader());
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
