package moldau.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Maps HTTP methods and paths to handlers. A segment in braces, as in `/api/topics/{topic}`, matches any one segment.
/// A final `*` matches the rest of a path that no other route matches, and the longest such prefix wins.
public final class Routes {
    /// Which kinds of callers may use a route.
    enum Callers { OWN_PAGES, PROGRAMS, ANY_PAGE }

    record Route(String method, String[] parts, Answerer answerer, Callers callers, boolean isChange) {
        /// Returns the path parameters, or null if the path does not match this route.
        Map<String, String> match(String[] path) {
            boolean isPrefix = isPrefix();
            if (isPrefix ? path.length < parts.length : path.length != parts.length) return null;
            var found = new LinkedHashMap<String, String>();
            for (int i = 0; i < parts.length; i++) {
                if (parts[i].equals("*")) break;
                if (parts[i].startsWith("{")) {
                    found.put(parts[i].substring(1, parts[i].length() - 1), path[i]);
                } else if (!parts[i].equals(path[i])) {
                    return null;
                }
            }
            return found;
        }

        boolean isPrefix() {
            return parts[parts.length - 1].equals("*");
        }
    }

    record Found(Route route, Map<String, String> parts) {}

    private final List<Route> routes = new ArrayList<>();
    private final Set<String> auditedByBrokers = new HashSet<>();

    /// Adds a GET route, which must change nothing.
    public Routes get(String path, Answerer answerer) {
        return add("GET", path, answerer, Callers.OWN_PAGES);
    }

    /// Adds a POST route that changes something. It is audited, and protected against requests from other sites' pages.
    public Routes post(String path, Answerer answerer) {
        routes.add(new Route("POST", path.split("/", -1), answerer, Callers.OWN_PAGES, true));
        return this;
    }

    /// Names the routes of [#post] whose changes are Kafka requests, which brokers record with their content.
    public Routes auditedByBrokers(List<String> paths) {
        assert paths.stream().allMatch(each -> lines().contains("POST " + each)) : paths;
        auditedByBrokers.addAll(paths);
        return this;
    }

    /// Like [#post], for a route that changes nothing in the cluster, and so is not audited as a change.
    public Routes postWithoutChange(String path, Answerer answerer) {
        return add("POST", path, answerer, Callers.OWN_PAGES);
    }

    /// Adds a route without checks of host, origin and CSRF token. Any site's page can call it, so it must reveal
    /// nothing sensitive.
    public Routes open(String method, String path, Answerer answerer) {
        return add(method, path, answerer, Callers.ANY_PAGE);
    }

    /// Adds a route for programs, which needs no CSRF token. Host and origin are still checked.
    public Routes forPrograms(String method, String path, Answerer answerer) {
        return add(method, path, answerer, Callers.PROGRAMS);
    }

    private Routes add(String method, String path, Answerer answerer, Callers callers) {
        routes.add(new Route(method, path.split("/", -1), answerer, callers, false));
        return this;
    }

    /// Lists the routes, each as in `POST /api/topics/{topic}/delete`.
    public List<String> lines() {
        return routes.stream().map(each -> each.method + " " + String.join("/", each.parts)).toList();
    }

    /// Whether the request is for a route that was added by [#post].
    ///
    /// @throws Refusal if no route matches
    public boolean isChange(Call call) {
        return find(call).route.isChange;
    }

    /// Dispatches a request to its route, for an outer handler that has authenticated the caller and chosen these
    /// routes. A change gets its entry in the audit log.
    ///
    /// @throws Refusal if no route matches
    public void answer(Call call) throws Exception {
        Found found = find(call);
        if (found.route.isChange) {
            call.audit().changes();
            if (auditedByBrokers.contains(String.join("/", found.route.parts))) call.audit().leaveToBrokers();
        }
        found.route.answerer.answer(call.with(found.parts));
    }

    /// @throws Refusal with 404 or 405 if no route matches
    Found find(Call call) {
        String[] path = call.parts();
        Found found = find(call.method(), path);
        if (found != null) {
            call.audit().routed(found.route.isPrefix() ? null : String.join("/", found.route.parts), found.parts);
            return found;
        }
        if (isKnown(path)) throw new Refusal(405, "the method " + call.method() + " is not allowed for " + call.path());
        throw new Refusal(404, call.path() + " was not found");
    }

    private Found find(String method, String[] path) {
        String wanted = method.equals("HEAD") ? "GET" : method;
        Found rest = null;
        for (Route each : routes) {
            if (!each.method.equals(wanted)) continue;
            Map<String, String> parts = each.match(path);
            if (parts == null) continue;
            var found = new Found(each, parts);
            if (!each.isPrefix()) return found;
            if (rest == null || rest.route.parts.length < each.parts.length) rest = found;
        }
        return rest;
    }

    /// Whether the path is answered for another method.
    private boolean isKnown(String[] path) {
        return routes.stream().anyMatch(each -> each.match(path) != null);
    }
}
