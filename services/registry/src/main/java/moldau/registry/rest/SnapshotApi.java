package moldau.registry.rest;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Collectors;
import moldau.records.json.PlainJson;
import moldau.records.subject.SubjectVersion;
import moldau.registry.store.Subjects;

/// `/v1/snapshot`, which only this registry has: all versions, configs and modes in one response. Confluent's API takes
/// a request for the config of each subject.
///
/// The response is a list of versions in the order of subjects and numbers, and then one object that ends the page:
///
/// ```text
///   {"end": true, "more": true}                       ask again, with the last version's subject and number
///   {"end": true, "configs": {...}, "modes": {...}}   that was all, and these scopes have settings of their own
///   {"end": true}                                     that was all that the caller may read
/// ```
final class SnapshotApi {
    static final String PATH = "v1/snapshot";
    static final String AFTER_SUBJECT = "afterSubject";
    static final String AFTER_VERSION = "afterVersion";
    static final String END = "end";
    static final String MORE = "more";
    static final String CONFIGS = "configs";
    static final String MODES = "modes";

    /// A client parses a page as a whole.
    private static final int PAGE_CHARS = 2 << 20;
    /// About what the fields around a schema take.
    private static final int VERSION_CHARS = 150;

    private SnapshotApi() {}

    static void answerOn(RestRoutes routes) {
        routes.on("GET " + PATH, SnapshotApi::page);
    }

    private static Object page(RestCall call) {
        Subjects subjects = call.subjects();
        // A snapshot also says what does not exist, so it must not be stale.
        if (call.unread() != null) throw call.unread();
        String subject = call.query(AFTER_SUBJECT, "");
        int number = Integer.parseInt(call.query(AFTER_VERSION, "0"));
        Iterator<SubjectVersion> left = call.rights.readable(subjects, subjects.all()
                .filter(it -> it.subject().equals(subject) ? it.version() > number
                        : it.subject().compareTo(subject) > 0).toList(), SubjectVersion::subject).iterator();
        var page = new ArrayList<Object>();
        for (long chars = 0; chars < PAGE_CHARS && left.hasNext();) {
            SubjectVersion next = left.next();
            chars += VERSION_CHARS + next.definition().size();
            page.add(next);
        }
        page.add(left.hasNext() ? PlainJson.object(END, true, MORE, true) : lastEnd(call));
        return RestResponse.lazily(page,
                each -> each instanceof SubjectVersion it ? SubjectsApi.json(it, it.definition().text()) : each);
    }

    private static Map<String, Object> lastEnd(RestCall call) {
        if (!call.rights.readsAll()) return PlainJson.object(END, true);
        Subjects subjects = call.subjects();
        return PlainJson.object(END, true,
                CONFIGS, subjects.scopesWithConfig().stream().collect(Collectors.toMap(it -> it, subjects::config)),
                MODES, subjects.scopesWithMode().stream().collect(Collectors.toMap(it -> it, subjects::mode)));
    }
}
