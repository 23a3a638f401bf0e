package moldau.analytics.collect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import moldau.base.os.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives a visitor an id that holds for one site and one day, without a cookie.
///
/// The id is a keyed hash of the address and the browser. Each day has a random key, its salt. The salt is kept in a
/// file, so that a restart does not turn everybody into a new visitor, and it never reaches the cluster. Once the file
/// is deleted, nobody can test whether an id belongs to an address.
public final class DailySalts {
    /// Counted from the creation of a salt, so that the logs of one day can be imported in several runs.
    static final Duration LIFETIME = Duration.ofHours(48);
    private static final Logger LOG = LoggerFactory.getLogger(DailySalts.class);
    private static final String ALGORITHM = "HmacSHA256";
    private static final int SALT_BYTES = 32;
    private static final int ID_BYTES = 8;

    private final Path directory;
    private final Map<LocalDate, Mac> hashes = new HashMap<>();

    public DailySalts(Path directory) throws IOException {
        this.directory = DurableFile.PRIVATE.createDirectories(directory);
        deleteExpired(Instant.now());
    }

    /// @throws UncheckedIOException if the salt of a new day cannot be stored
    synchronized String visitor(LocalDate day, String site, String address, String userAgent) {
        byte[] hash = hashes.computeIfAbsent(day, this::hash)
                .doFinal((site + "\n" + address + "\n" + userAgent).getBytes(UTF_8));
        return HexFormat.of().formatHex(hash, 0, ID_BYTES);
    }

    private Mac hash(LocalDate day) {
        Path file = directory.resolve(day.toString());
        try {
            if (!Files.exists(file)) create(file);
            byte[] salt = Files.readAllBytes(file);
            if (salt.length != SALT_BYTES) throw new IOException("the file is corrupt; delete it");
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(salt, ALGORITHM));
            return mac;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use the salt " + file + ": " + e.getMessage(), e);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has " + ALGORITHM, e);
        }
    }

    private static void create(Path file) throws IOException {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        try {
            DurableFile.PRIVATE.create(file, salt);
        } catch (FileAlreadyExistsException _) {
            // An import that shares the directory has created the file first, so its salt is used.
        }
    }

    /// Deletes expired salts every hour.
    ///
    /// @return stops the timer
    public Runnable expireHourly() {
        var timer = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("salts").factory());
        timer.scheduleWithFixedDelay(() -> {
            try {
                deleteExpired(Instant.now());
            } catch (IOException e) {
                LOG.error("Old salts could not be deleted: {}", e.toString());
            }
        }, 1, 1, TimeUnit.HOURS);
        return timer::shutdownNow;
    }

    synchronized void deleteExpired(Instant now) throws IOException {
        hashes.clear();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                long createdMs = file.toFile().lastModified();
                if (createdMs < now.minus(LIFETIME).toEpochMilli()) Files.deleteIfExists(file);
            }
        }
    }
}
