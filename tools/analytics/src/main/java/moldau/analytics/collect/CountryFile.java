package moldau.analytics.collect;

import com.maxmind.db.CHMCache;
import com.maxmind.db.Reader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the country of an address in a file of the MaxMind DB format, such as those of GeoLite2, DB-IP and IPinfo.
public final class CountryFile {
    /// Knows no country.
    public static final CountryFile NONE = new CountryFile(null, null);
    private static final Logger LOG = LoggerFactory.getLogger(CountryFile.class);

    private final Path file;
    private final Reader reader;
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    private CountryFile(Path file, Reader reader) {
        this.file = file;
        this.reader = reader;
    }

    /// Reads the whole file into memory, so that an update may overwrite it at any time.
    public static CountryFile open(Path file) throws IOException {
        if (!Files.isReadable(file)) throw new IOException("the country file " + file + " cannot be read");
        try {
            return new CountryFile(file, new Reader(file.toFile(), Reader.FileMode.MEMORY, new CHMCache()));
        } catch (IOException | RuntimeException e) {
            throw new IOException(file + " is not a file in the MaxMind DB format (.mmdb). If it is an archive,"
                    + " unpack it first", e);
        }
    }

    /// @return two capital letters; empty if the country is not known
    String of(InetAddress address) {
        if (reader == null || address == null) return "";
        if (address.getAddress().length > 4 && reader.getMetadata().ipVersion() == 4) return "";
        try {
            Map<?, ?> entry = reader.get(address, Map.class);
            if (entry == null) return "";
            if (entry.get("country") instanceof Map<?, ?> country) return code(country.get("iso_code"));
            return code(entry.containsKey("country_code") ? entry.get("country_code") : entry.get("country"));
        } catch (IOException | RuntimeException e) {
            if (!hasFailed.getAndSet(true)) LOG.error("The country file {} is corrupt: {}", file, e.toString());
            return "";
        }
    }

    /// Proxies write `XX` or `ZZ` for an unknown country.
    static String code(Object value) {
        String text = value instanceof String given ? given.strip().toUpperCase(Locale.ROOT) : "";
        boolean isCode = text.length() == 2 && text.chars().allMatch(c -> c >= 'A' && c <= 'Z');
        return isCode && !text.equals("XX") && !text.equals("ZZ") ? text : "";
    }
}
