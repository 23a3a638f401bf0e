package moldau.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Which path is answered by whom. A part of a path in braces stands for any one part:
/// `/api/topics/{topic}`; one that ends in `*` for all that follow and no other route answers, the longest first.
public final class Routes {
    /// Who may ask.
    enum Callers { OWN_PAGES, PROGRAMS, ANY_PAGE }

    record Route(String method, String[] parts, Answerer answerer, Callers callers, boolean isChange) {
        /// What the parts in braces stand for; null if the path is another one.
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

    /// Reads; changes nothing.
    public Routes get(String path, Answerer answerer) {
        return add("GET", path, answerer, Callers.OWN_PAGES);
    }

    /// Changes something: only pages of this console may ask.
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

    /// As [#post], for what changes nothing in the cluster and is therefore no change for the audit log.
    public Routes postWithoutChange(String path, Answerer answerer) {
        return add("POST", path, answerer, Callers.OWN_PAGES);
    }

    /// May be asked by pages of any site, and answers them nothing worth reading.
    public Routes open(String method, String path, Answerer answerer) {
        return add(method, path, answerer, Callers.ANY_PAGE);
    }

    /// For programs, which have no token; pages of other sites are kept out all the same.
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

    /// Whether the request is for a route of [#post].
    ///
    /// @throws Refusal if nobody here answers it
    public boolean isChange(Call call) {
        return find(call).route.isChange;
    }

    /// Answers as the listener does, for who decides first whose routes these are. The caller is known by now, so a
    /// change gets its entry in the audit log.
    ///
    /// @throws Refusal if nobody here answers it
    public void answer(Call call) throws Exception {
        Found found = find(call);
        if (found.route.isChange) {
            call.audit().changes();
            if (auditedByBrokers.contains(String.join("/", found.route.parts))) call.audit().leaveToBrokers();
        }
        found.route.answerer.answer(call.with(found.parts));
    }

    /// @throws Refusal if nobody answers it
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
