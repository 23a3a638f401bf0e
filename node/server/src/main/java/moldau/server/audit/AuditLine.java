package moldau.server.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import moldau.base.audit.Resource;
import moldau.records.json.PlainJson;

/// A line of an audit log as [Ocsf] has written it, read back.
///
/// @param text the line itself
public record AuditLine(String text, Map<?, ?> fields) {
    /// @return null if the text is no entry, such as half a line after a crash
    static AuditLine parse(String text) {
        try {
            return PlainJson.read(text) instanceof Map<?, ?> fields && fields.get("time") instanceof Number
                    ? new AuditLine(text, fields) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private Object at(String... path) {
        Object value = fields;
        for (String each : path) {
            if (value instanceof List<?> list && !list.isEmpty()) value = list.getFirst();
            value = value instanceof Map<?, ?> map ? map.get(each) : null;
        }
        return value;
    }

    /// Returns the text at a path of property names, or an empty one. Of a list, the first element counts.
    public String get(String... path) {
        return at(path) == null ? "" : at(path).toString();
    }

    public long timeMs() {
        return ((Number) fields.get("time")).longValue();
    }

    public String user() {
        return fields.containsKey("actor") ? get("actor", "user", "name") : "node";
    }

    public String from() {
        return get("src_endpoint", "ip").isEmpty() ? "-" : get("src_endpoint", "ip");
    }

    public String service() {
        if (fields.containsKey("api")) return get("api", "service", "name");
        return fields.containsKey("service") ? get("service", "name") : "node";
    }

    public String operation() {
        return fields.containsKey("api") ? get("api", "operation") : get("activity_name");
    }

    /// If this entry reports lost audit entries, returns their number; otherwise 0.
    public long lost() {
        String count = operation().equals(AuditLog.LOST) ? get("resources", "data", "entries") : "";
        return count.matches("\\d{1,18}") ? Long.parseLong(count) : 0;
    }

    public boolean isChange() {
        return List.of("Create", "Update", "Delete").contains(get("activity_name"));
    }

    public boolean isSuccess() {
        return get("status").equals("Success");
    }

    /// Returns `success`, `denied`, `failure` or `unknown`.
    public String outcome() {
        return get("status_detail").startsWith("denied") ? "denied" : get("status").toLowerCase(Locale.ROOT);
    }

    /// The resource of the entry, and then those that its details name.
    public List<Resource> resources() {
        var all = new ArrayList<Resource>();
        String name = get("resources", "name");
        if (fields.containsKey("resources")) all.add(new Resource(get("resources", "type"), name));
        if (at("resources", "data", "topic") instanceof String topic) all.add(Resource.topic(topic));
        if (at("resources", "data", "resource_type") instanceof String type) {
            all.add(new Resource(type.toLowerCase(Locale.ROOT).replace('_', '-'), name));
        }
        return all;
    }

    /// All else that the entry says, in one line.
    public String details() {
        var all = new StringJoiner(" ");
        if (fields.containsKey("count")) all.add("(" + get("count") + " times)");
        if (!isSuccess() && fields.containsKey("status_code")) all.add(get("status_code"));
        if (fields.containsKey("auth_protocol")) all.add(get("auth_protocol"));
        if (at("resources", "data") instanceof Map<?, ?> data) data.forEach((key, value) -> all.add(key + "=" + value));
        String reason = get("status_detail").replaceFirst("^denied(: )?", "");
        return reason.isEmpty() ? all.toString() : all.add("(" + reason + ")").toString();
    }
}
