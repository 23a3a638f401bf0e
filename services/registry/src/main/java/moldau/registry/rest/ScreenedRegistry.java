package moldau.registry.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.json.JsonFields;
import moldau.records.subject.RegistryError;
import moldau.records.subject.SchemaDefinition;
import moldau.records.subject.SubjectNames;

/// One caller's view of an external registry, which a node asks with a login of its own. The caller gets what
/// [SubjectRights] would give in the built-in registry. A request that is not understood here needs the permission for
/// all subjects.
public final class ScreenedRegistry implements Registry {
    private static final int REFERRED_MAX = 10_000;

    private final RemoteRegistry remote;
    private final Supplier<ClusterAdmin> caller;
    /// The subjects to which the schemas refer that the caller has been given. A client asks for a schema before it
    /// asks for its references, so the registry need not be searched for them.
    private final Set<String> referred = Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > REFERRED_MAX;
        }
    }));

    public ScreenedRegistry(RemoteRegistry remote, Supplier<ClusterAdmin> caller) {
        this.remote = remote;
        this.caller = caller;
    }

    RemoteRegistry remote() {
        return remote;
    }

    @Override
    public RestResponse ask(RestRequest request) {
        try {
            return ask(request, new SubjectRights(caller));
        } catch (RegistryError e) {
            return RestResponse.of(e);
        }
    }

    private RestResponse ask(RestRequest request, SubjectRights rights) {
        URI target = URI.create(request.target());
        List<String> path = Stream.of(target.getRawPath().substring(1).split("/"))
                .map(each -> URLDecoder.decode(each, UTF_8)).toList();
        String route = request.method() + " " + path.getFirst();
        boolean registers = route.equals("POST subjects") && path.size() > 2;
        if (registers && !rights.mayRegister(path.get(1))) {
            throw SubjectRights.forbidden("register a schema under subject '" + path.get(1) + "'", "write");
        }
        if (!Set.of("GET", "POST").contains(request.method())) rights.checkManage(SubjectNames.ALL);
        if (rights.readsAll()) return remote.ask(request);
        if (path.size() == 1 && Set.of("GET schemas", "GET subjects").contains(route)) return listing(request, rights);

        List<String> subjects = switch (route) {
            case "GET subjects", "POST subjects", "GET config", "GET mode" -> path.stream().skip(1).limit(1).toList();
            case "POST compatibility" -> path.stream().skip(2).limit(1).toList();
            case "GET schemas" -> path.size() < 3 ? List.of() : subjectsOfSchema(path, target);
            default -> List.of();
        };
        rights.learn(subjects);
        String subject = subjects.stream().filter(each -> mayRead(rights, each)).findFirst()
                .orElseThrow(() -> SubjectRights.forbidden("read " + String.join("/", path), "read"));
        if (request.method().equals("POST")) checkReferences(rights, subject, JsonFields.read(request.body()));
        RestResponse response = remote.ask(request);
        if (response.status() != 200) return response;
        if (response.parsed() instanceof List<?> items && path.getLast().equals("versions")
                && path.getFirst().equals("schemas")) return RestResponse.json(readable(items, rights));
        noteReferences(subject, response.parsed());
        return response;
    }

    private boolean mayRead(SubjectRights rights, String subject) {
        return referred.contains(subject) || rights.uses(subject);
    }

    /// Whoever may read a schema may read its references, so nobody may refer to what is hidden from them.
    private void checkReferences(SubjectRights rights, String subject, JsonFields sent) {
        for (String each : references(subject, sent)) {
            if (!mayRead(rights, each)) throw SubjectRights.forbidden("read subject '" + each + "'", "read");
        }
    }

    private RestResponse listing(RestRequest request, SubjectRights rights) {
        RestResponse response = remote.ask(request);
        return response.status() == 200 && response.parsed() instanceof List<?> items
                ? RestResponse.json(readable(items, rights)) : response;
    }

    /// @param items names of subjects, or objects that name one
    private List<?> readable(List<?> items, SubjectRights rights) {
        rights.learn(items.stream().map(ScreenedRegistry::subject).toList());
        for (Object each : items) if (rights.uses(subject(each))) noteReferences(subject(each), each);
        return items.stream().filter(each -> mayRead(rights, subject(each))).toList();
    }

    private static String subject(Object item) {
        return item instanceof String name ? name : JsonFields.of(item).text("subject");
    }

    /// @param path `schemas`, then `ids` or `guids`, and then one of those
    private List<String> subjectsOfSchema(List<String> path, URI target) {
        var registry = new RegistryClient(remote);
        String hint = Stream.of(String.valueOf(target.getRawQuery()).split("&"))
                .filter(each -> each.startsWith("subject="))
                .map(each -> URLDecoder.decode(each.substring(each.indexOf('=') + 1), UTF_8)).findFirst().orElse("");
        int id = path.get(1).equals("guids") ? registry.idOf(UUID.fromString(path.get(2)))
                : Integer.parseInt(path.get(2));
        return registry.subjectsWith(id, hint);
    }

    private void noteReferences(String subject, Object answer) {
        if (answer instanceof Map<?, ?>) referred.addAll(references(subject, JsonFields.of(answer)));
    }

    private static List<String> references(String subject, JsonFields schema) {
        if (!schema.has("schema")) return List.of();
        return SchemaDefinition.of(schema).references().stream()
                .map(each -> SubjectNames.in(SubjectNames.context(subject), each.subject())).toList();
    }
}
