package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.stream.Collectors;
import moldau.http.Answerer;
import moldau.http.Call;

/// Serves `moldau.js`, with the names of the query parameters that it has to report.
final class TrackingScript implements Answerer {
    private static final String TYPE = "text/javascript; charset=utf-8";
    private static final String NO_PARAMETERS = "PAGE_PARAMETERS = []";

    private final byte[] script;
    private final String tag;

    TrackingScript(PageRules rules) {
        String names = rules.parameters().stream().map(each -> "'" + each + "'").collect(Collectors.joining(", "));
        try (InputStream in = TrackingScript.class.getResourceAsStream("web/moldau.js")) {
            String text = new String(in.readAllBytes(), UTF_8);
            assert text.contains(NO_PARAMETERS);
            text = text.replace(NO_PARAMETERS, "PAGE_PARAMETERS = [" + names + "]");
            script = text.getBytes(UTF_8);
            tag = "\"" + Integer.toHexString(text.hashCode()) + "\"";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void answer(Call call) throws IOException {
        call.with("ETag", tag).with("Cache-Control", "no-cache");
        // A proxy that compresses the script turns its tag into a weak one.
        String known = call.header("If-None-Match");
        if (known != null && known.endsWith(tag)) call.send(304, TYPE, new byte[0]);
        else call.send(200, TYPE, script);
    }
}
