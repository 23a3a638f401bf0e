package moldau.base.os;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import moldau.base.fault.DiskFault;

/// One page of the web, within bounds (T30).
final class Page {
    private static final int MS_MAX = 10_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final int OK = 200;

    private Page() {}

    static byte[] read(String url, List<String> headers, byte[] body) {
        try {
            var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setInstanceFollowRedirects(false);
            connection.setConnectTimeout(MS_MAX);
            connection.setReadTimeout(MS_MAX);
            for (int i = 0; i < headers.size(); i += 2) {
                connection.setRequestProperty(headers.get(i), headers.get(i + 1));
            }
            if (body != null) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(body);
            }
            return answer(url, connection);
        } catch (IOException | IllegalArgumentException e) {
            throw new DiskFault(DiskFault.Kind.BROKEN, url + ": " + e.getMessage(), e);
        }
    }

    private static byte[] answer(String url, HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status != OK) throw new IOException("answered " + status);
        try (InputStream in = connection.getInputStream()) {
            byte[] page = in.readNBytes(BYTES_MAX + 1);
            if (page.length > BYTES_MAX) throw new IOException("responded with more than " + BYTES_MAX + " bytes");
            return page;
        }
    }
}
