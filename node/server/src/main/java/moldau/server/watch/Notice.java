package moldau.server.watch;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import moldau.status.Warning;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// A notification that a warning has begun or is resolved.
record Notice(Warning warning, boolean isEnd, long atMs) {
    String text() {
        return isEnd ? "Resolved: " + warning.title() + "." : warning.title() + ". " + warning.detail();
    }

    /// The text for a chat, in which a name that a client chose must stay plain text. Slack reads `<...>` as a link or
    /// a mention, and has three entities for escaping. Other chats notify people for `@name`, and read `[...](...)` as
    /// a link: a zero-width space breaks both.
    private String chatText() {
        return text().replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " ")
                .replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                .replace("@", "@\u200b").replace("](", "]\u200b(");
    }

    /// The body for Alertmanager's API. The labels identify the alert, so they do not depend on which node sends it.
    byte[] alert(String cluster) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartArray();
            json.writeStartObject();
            json.writeObjectPropertyStart("labels");
            json.writeStringProperty("alertname", warning.rule());
            json.writeStringProperty("severity", WarningRule.of(warning.rule()).isCritical() ? "critical" : "warning");
            json.writeStringProperty("cluster", cluster);
            if (!warning.subject().isEmpty()) json.writeStringProperty("subject", warning.subject());
            if (warning.node() != Warning.CLUSTER) json.writeStringProperty("node", Integer.toString(warning.node()));
            json.writeEndObject();
            json.writeObjectPropertyStart("annotations");
            json.writeStringProperty("summary", warning.title());
            json.writeStringProperty("description", warning.detail());
            json.writeEndObject();
            json.writeStringProperty("startsAt", Instant.ofEpochMilli(Math.min(warning.sinceMs(), atMs)).toString());
            if (isEnd) json.writeStringProperty("endsAt", Instant.ofEpochMilli(atMs).toString());
            json.writeEndObject();
            json.writeEndArray();
        }
        return bytes.toByteArray();
    }

    /// The JSON payload for a webhook or topic. Chat services show the field `text` and ignore the others.
    byte[] json(String cluster, int sender) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            json.writeStringProperty("text", chatText());
            json.writeStringProperty("event", isEnd ? "end" : "begin");
            json.writeStringProperty("id", warning.id());
            json.writeStringProperty("rule", warning.rule());
            json.writeStringProperty("subject", warning.subject());
            json.writeStringProperty("cluster", cluster);
            json.writeNumberProperty("node", sender);
            json.writeStringProperty("since", Instant.ofEpochSecond(warning.sinceMs() / 1_000).toString());
            json.writeStringProperty("at", Instant.ofEpochSecond(atMs / 1_000).toString());
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }
}
