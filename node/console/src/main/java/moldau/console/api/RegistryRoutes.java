package moldau.console.api;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import moldau.console.http.Call;
import moldau.console.http.Refusal;
import moldau.console.http.Routes;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RestRequest;
import moldau.registry.rest.RestResponse;
import moldau.registry.rule.RegistryError;

/// Hands the paths of the schema registry's API on to it.
public final class RegistryRoutes {
    /// These include the parts of Confluent's API that the registry lacks. Serializers go on after the registry's 404,
    /// but fail on the console's redirect to its login page.
    private static final List<String> ROOTS = List.of("/subjects", "/schemas", "/config", "/mode", "/compatibility",
            "/contexts", "/apis", "/v1", "/associations", "/dek-registry", "/exporters", "/catalog");

    /// The registry as whoever asks may use it.
    @FunctionalInterface
    public interface Door {
        /// @throws Refusal if he is not let in
        Registry enter(Call call) throws InterruptedException;
    }

    private final Door door;

    public RegistryRoutes(Door door) {
        this.door = door;
    }

    /// Beside the pages of a console.
    public Routes answerOn(Routes routes) {
        each((method, path) -> routes.forPrograms(method, path, this::answer));
        return routes;
    }

    /// For a listener of its own, which is asked under names that it cannot know. A page of any site could bring
    /// such a name, so none may write.
    public Routes answerAlone() {
        var routes = new Routes();
        each((method, path) -> routes.open(method, path, call -> {
            if (call.header("Origin") != null) throw new Refusal(403,
                    "this address does not accept requests from web pages");
            answer(call);
        }));
        // What scripts ask while they wait for a registry to start.
        return routes.open("GET", "/", call -> call.json(json -> json.writeStartObject().writeEndObject()));
    }

    private static void each(BiConsumer<String, String> route) {
        for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
            for (String root : ROOTS) {
                route.accept(method, root);
                route.accept(method, root + "/*");
            }
        }
    }

    private void answer(Call call) throws IOException, InterruptedException {
        RestResponse response;
        try {
            var request = new RestRequest(call.method(), call.target(), call::header, text(call.body()));
            response = door.enter(call).ask(request);
        } catch (Refusal e) {
            if (e.status() == 413) call.with("Connection", "close");
            int code = switch (e.status()) {
                case 401 -> RegistryError.NOT_LOGGED_IN;
                case 413 -> RegistryError.TOO_LARGE;
                default -> e.status();
            };
            response = RestResponse.of(new RegistryError(code, e.getMessage()));
        }
        if (response.status() == 401) call.with("WWW-Authenticate", "Basic realm=\"Moldau\", charset=\"UTF-8\"");
        response.headers().forEach(call::with);
        call.with("Cache-Control", "no-store")
                .send(response.status(), response.type(), response.body().getBytes(StandardCharsets.UTF_8));
    }

    private static String text(byte[] body) {
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new Refusal(400, "the body is not UTF-8");
        }
    }
}
