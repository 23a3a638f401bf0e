package moldau.cli.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.backup.BackupFailure;
import moldau.base.LogDir;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.objectstore.FolderStore;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import moldau.base.os.DurableFile;
import moldau.base.os.OsWorld;
import moldau.base.os.Periodic;
import moldau.base.os.PrivateFiles;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.logging.LogLevels;
import moldau.cli.backup.Location;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.server.backup.BackupLocation;
import moldau.tables.place.CatalogPlace;
import moldau.tables.place.FolderPlace;
import moldau.tables.place.TableFolder;
import moldau.tables.place.TablePlace;
import moldau.tables.round.TableStop;
import org.apache.iceberg.exceptions.RESTException;

/// Opens the place that `--to` names, with the object stores that its tables need.
final class PlaceOption implements AutoCloseable {
    private static final String OF_CATALOG = "catalog.";
    private static final Pattern BUCKET = Pattern.compile("(?s)s3a?://([^/]+)/*(.*?)/*");

    private final Terminal terminal;
    private final Arguments given;
    private final String location;
    private final Map<String, String> storage = new HashMap<>();
    private final Map<String, String> catalog = new HashMap<>();
    private final Map<String, ObjectStore> buckets = new ConcurrentHashMap<>();
    private final OsWorld world = new OsWorld(OsWorld.Options.standard().withName("table").withLoops(1));
    private TablePlace place;

    private PlaceOption(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
        this.location = given.get(TableCommand.TO, "");
    }

    /// Runs `work` on the place, and explains what has failed there.
    ///
    /// @param writes whether the command commits. A missing directory is then created, if its parent exists.
    static int use(Terminal terminal, Arguments given, boolean writes, ToIntFunction<TablePlace> work) {
        // Iceberg's library logs each commit, and each failure that it also throws.
        LogLevels.ofProcess().silence();
        try (var option = new PlaceOption(terminal, given); Periodic _ = option.reportOutages()) {
            return work.applyAsInt(option.open(writes));
        } catch (TableStop stop) {
            throw stopped(null, stop);
        } catch (StoreFault | BackupFailure | RESTException | UncheckedIOException e) {
            throw unusable(given, e);
        }
    }

    private TablePlace open(boolean writes) {
        boolean isCatalog = location.matches("(?is)https?://.*");
        readSettings(isCatalog);
        try {
            place = !isCatalog ? new FolderPlace(folder(location, writes)) : new CatalogPlace(location,
                    given.get(TableCommand.NAMESPACE, "kafka"), catalog, each -> catalogFolder(each, writes));
            if (writes) place.prepareForWriting();
            return place;
        } catch (Failure e) {
            throw e;
        } catch (RuntimeException e) {
            throw unusable(given, e);
        }
    }

    private void readSettings(boolean isCatalog) {
        if (!isCatalog && given.has(TableCommand.NAMESPACE)) {
            throw given.grammar().misused(TableCommand.NAMESPACE + " needs a catalog's URL in " + TableCommand.TO);
        }
        if (isCatalog && location.matches("(?s)\\w+://[^/]*@.*")) {
            throw given.grammar().misused("a catalog's credentials go into the file of " + TableCommand.STORE_CONFIG);
        }
        if (!given.has(TableCommand.STORE_CONFIG)) return;
        SettingsFile.read(given.get(TableCommand.STORE_CONFIG, "")).forEach((key, value) -> {
            if (isCatalog && key.startsWith(OF_CATALOG)) catalog.put(key.substring(OF_CATALOG.length()), value);
            else if (key.startsWith("storage.") && TierStoreSettings.STORE.has(key)) storage.put(key, value);
            else throw Failure.usage("this place has no setting '" + Printable.escape(key) + "'");
        });
    }

    private TableFolder catalogFolder(String at, boolean writes) {
        if (writes && isDirectory(at)) {
            try {
                DurableFile.PRIVATE.createDirectories(directory(at));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create the directory " + at, e);
            }
        }
        TableFolder found = folder(at, false);
        return new TableFolder(found.store(), found.prefix(), at.replaceFirst("/+$", ""));
    }

    private TableFolder folder(String at, boolean creates) {
        Matcher bucket = BUCKET.matcher(at);
        if (bucket.matches()) {
            String path = bucket.group(2);
            ObjectStore store = buckets.computeIfAbsent(bucket.group(1),
                    name -> BackupLocation.bucket(world, name, storage, terminal.environment()));
            return new TableFolder(store, path.isEmpty() ? "" : path + "/",
                    "s3://" + bucket.group(1) + (path.isEmpty() ? "" : "/" + path));
        }
        if (!isDirectory(at)) throw new IllegalArgumentException("'" + at + "' is neither a directory nor in S3");
        try {
            // The parent may be a mount, and files must not land on the disk below it.
            if (creates && !Files.isDirectory(directory(at))) PrivateFiles.createDirectory(directory(at));
        } catch (FileAlreadyExistsException _) {
            // Another writer was first, or it is a file, which is refused below.
        } catch (IOException _) {
            throw new IllegalArgumentException("to create this directory, its parent must exist and be writable");
        }
        try {
            Path real = directory(at).toRealPath();
            if (!Files.isDirectory(real)) throw new IllegalArgumentException("it is a file");
            // Engines read a location as a URL, in which these characters end the path or begin an escape.
            if (real.toString().matches("(?s).*[?#%].*")) {
                throw new IllegalArgumentException("engines cannot read a path that has ?, # or %");
            }
            return new TableFolder(new FolderStore(world.disk(new LogDir(real.toString()))), "", "file://" + real);
        } catch (IOException _) {
            throw Failure.of(Exit.NOT_FOUND, "M-2272 NO_TABLE", "there is no directory " + Printable.escape(at));
        }
    }

    private static boolean isDirectory(String at) {
        return !at.isBlank() && (at.startsWith("file:/") || !at.contains("://"));
    }

    private static Path directory(String at) {
        return Path.of(at.replaceFirst("^file:/+", "/")).toAbsolutePath();
    }

    private Periodic reportOutages() {
        return Location.reportOutages(terminal, () -> buckets.values().stream()
                .flatMap(each -> each.retrying().values().stream()).findFirst());
    }

    private static Failure unusable(Arguments given, Throwable cause) {
        return Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED",
                "cannot use " + Printable.escape(given.get(TableCommand.TO, "")) + ": " + reason(cause));
    }

    /// @param topic null if it is not known
    static Failure stopped(String topic, TableStop stop) {
        return Failure.of(Exit.FAILED, "M-2270 TABLE_STOPPED", (topic == null ? "" : topic + ": ")
                + Printable.escape(stop.getMessage())).hint("to go on", stop.reason().wayOn());
    }

    /// A failure in one line, with its first cause if that says more.
    static String reason(Throwable failure) {
        if (failure instanceof OutOfMemoryError || String.valueOf(failure.getMessage()).startsWith("Out of Memory")) {
            return "there is too little memory for these records; raise --memory";
        }
        Throwable root = failure;
        while (root.getCause() != null) root = root.getCause();
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        boolean addsCause = root.getMessage() != null && !text.contains(root.getMessage())
                && !(failure instanceof StoreFault || failure instanceof Refused);
        return Printable.escape(text.lines().findFirst().orElse("") + (addsCause ? ": " + root.getMessage() : ""));
    }

    @Override
    public void close() {
        try (world) {
            if (place != null) place.close();
            buckets.values().forEach(ObjectStore::close);
        }
    }
}
