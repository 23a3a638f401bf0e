package moldau.registry.rest;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.records.subject.RegistryError;

/// Maps the registry's HTTP methods and paths to handlers.
final class RestRoutes {
    private record Route(String method, List<String> parts, Function<RestCall, Object> answer) {
        boolean fits(List<String> path) {
            if (path.size() != parts.size()) return false;
            for (int i = 0; i < path.size(); i++) {
                if (!parts.get(i).equals("*") && !parts.get(i).equals(path.get(i))) return false;
            }
            return true;
        }
    }

    private final List<Route> routes = new ArrayList<>();

    /// @param line such as `GET subjects/*/versions`, where a star stands for any one part
    /// @param answer gives a [RestResponse], or what is written as JSON
    RestRoutes on(String line, Function<RestCall, Object> answer) {
        String[] halves = line.split(" ");
        routes.add(new Route(halves[0], List.of(halves[1].split("/")), answer));
        return this;
    }

    List<String> lines() {
        return routes.stream().map(each -> each.method + " " + String.join("/", each.parts)).toList();
    }

    RestResponse answer(RestCall call) {
        String method = call.request.method().equals("HEAD") ? "GET" : call.request.method();
        List<Route> fitting = routes.stream().filter(each -> each.fits(call.path)).toList();
        for (Route each : fitting) {
            if (!each.method.equals(method)) continue;
            Object answer = each.answer.apply(call);
            return answer instanceof RestResponse whole ? whole : RestResponse.json(answer);
        }
        String path = "/" + String.join("/", call.path);
        throw fitting.isEmpty() ? new RegistryError(RegistryError.NO_PATH, "the registry has no resource at " + path)
                : new RegistryError(RegistryError.WRONG_METHOD, "the method " + method + " is not allowed for " + path);
    }
}
