package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import moldau.records.json.JsonFields;
import moldau.status.Warning;
import org.junit.jupiter.api.Test;

class NoticeTest {
    @Test
    void aGroupNameStaysPlainTextInAChat() {
        String group = "<!channel> <http://a|b> &\n@all [x](y)";
        var warning = new Warning("group-falls-behind", group, Warning.CLUSTER, "Group " + group, "Late.", 0);
        Map<String, Object> sent = JsonFields.read(
                new String(new Notice(warning, false, 0).json("c", 1), StandardCharsets.UTF_8)).all();
        assertEquals("Group &lt;!channel&gt; &lt;http://a|b&gt; &amp; @\u200ball [x]\u200b(y). Late.",
                sent.get("text"));
        assertEquals(group, sent.get("subject"));
    }
}
