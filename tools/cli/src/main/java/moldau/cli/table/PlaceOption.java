package moldau.cli.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.backup.BackupFailure;
import moldau.base.LogDir;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.FolderStore;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.StoreFault;
import moldau.base.os.DurableFile;
import moldau.base.os.OsWorld;
import moldau.base.os.Periodic;
import moldau.base.os.PrivateFiles;
import moldau.broker.logging.LogLevels;
import moldau.cli.backup.Location;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.tables.place.CatalogAccess;
import moldau.tables.place.CatalogPlace;
import moldau.tables.place.CatalogSettings;
import moldau.tables.place.FolderPlace;
import moldau.tables.place.TableFolder;
import moldau.tables.place.TablePlace;
import moldau.tables.round.TableStop;
import org.apache.iceberg.exceptions.RESTException;

/// Opens the place that `--to` names, with the object stores that its tables need.
final class PlaceOption implements AutoCloseable {
    private static final Pattern BUCKET = Pattern.compile("(?s)s3[an]?://([^/]+)/*(.*?)/*");

    private final Terminal terminal;
    private final Arguments given;
    private final String location;
    private final boolean isCatalog;
    private final boolean writes;
    private final StoreConfig config;
    private final OsWorld world;
    private final PlaceBuckets buckets;
    private TablePlace place;

    private PlaceOption(Terminal terminal, Arguments given, boolean writes) {
        this.terminal = terminal;
        this.given = given;
        this.location = given.get(TableCommand.TO, "");
        this.isCatalog = location.matches("(?is)https?://.*");
        this.writes = writes;
        checkOptions();
        this.config = readConfig();
        this.world = new OsWorld(OsWorld.Options.standard().withName("table").withLoops(1));
        this.buckets = new PlaceBuckets(world, config, terminal.environment());
    }

    /// Runs `work` on the place, and explains what has failed there.
    ///
    /// @param writes whether the command commits. A missing directory is then created, if its parent exists.
    static int use(Terminal terminal, Arguments given, boolean writes, ToIntFunction<TablePlace> work) {
        // Iceberg's library logs each commit, and each failure that it also throws.
        LogLevels.ofProcess().silence();
        try (var option = new PlaceOption(terminal, given, writes);
                Periodic _ = Location.reportOutages(terminal, option.buckets::outage)) {
            return work.applyAsInt(option.open());
        } catch (TableStop stop) {
            throw stopped(null, stop);
        } catch (StoreFault | BackupFailure | RESTException | UncheckedIOException e) {
            throw unusable(given, e);
        }
    }

    private TablePlace open() {
        try {
            place = isCatalog ? new CatalogPlace(given.get(TableCommand.NAMESPACE, "kafka"), new ToCatalog())
                    : new FolderPlace(folder(location, writes));
            if (writes) place.prepareForWriting();
            return place;
        } catch (Failure e) {
            throw e;
        } catch (RuntimeException e) {
            throw unusable(given, e);
        }
    }

    private void checkOptions() {
        if (!isCatalog && given.has(TableCommand.NAMESPACE)) {
            throw given.grammar().misused(TableCommand.NAMESPACE + " needs a catalog's URL in " + TableCommand.TO);
        }
        if (isCatalog && location.matches("(?s)\\w+://[^/]*@.*")) {
            throw given.grammar().misused("a catalog's credentials go into the file of " + TableCommand.STORE_CONFIG);
        }
    }

    private StoreConfig readConfig() {
        Map<String, String> file = given.has(TableCommand.STORE_CONFIG)
                ? SettingsFile.read(given.get(TableCommand.STORE_CONFIG, "")) : Map.of();
        try {
            return new StoreConfig(file, terminal.environment(), isCatalog ? location : null);
        } catch (IllegalArgumentException e) {
            throw unusable(given, e);
        }
    }

    private final class ToCatalog implements CatalogAccess {
        /// Another program may have put a new token into the file. A pipe can be read only once.
        @Override
        public CatalogSettings settings() {
            boolean isFile = Files.isRegularFile(Path.of(given.get(TableCommand.STORE_CONFIG, "")));
            return (isFile ? readConfig() : config).catalog();
        }

        @Override
        public AccessKey ownKey() {
            return buckets.ownKey();
        }

        @Override
        public TableFolder open(String at) {
            if (writes && isDirectory(at)) {
                try {
                    DurableFile.PRIVATE.createDirectories(directory(at));
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot create the directory " + at, e);
                }
            }
            return spelled(at, folder(at, false));
        }

        @Override
        public TableFolder open(String at, Map<String, String> ofCatalog, AccessKey.Lender keys) {
            return spelled(at, inBucket(at, name -> buckets.withLentKeys(name, ofCatalog, keys)));
        }

        /// The names of new files begin as the catalog spells the table's location.
        private static TableFolder spelled(String at, TableFolder found) {
            return new TableFolder(found.store(), found.prefix(), at.replaceFirst("/+$", ""));
        }

        @Override
        public boolean isWaiting() {
            return buckets.outage().isPresent();
        }
    }

    private static TableFolder inBucket(String at, Function<String, ObjectStore> stores) {
        Matcher bucket = BUCKET.matcher(at);
        if (!bucket.matches()) throw new IllegalArgumentException("'" + at + "' names no bucket");
        String path = bucket.group(2);
        return new TableFolder(stores.apply(bucket.group(1)), path.isEmpty() ? "" : path + "/",
                "s3://" + bucket.group(1) + (path.isEmpty() ? "" : "/" + path));
    }

    private TableFolder folder(String at, boolean creates) {
        if (BUCKET.matcher(at).matches()) return inBucket(at, buckets::withOwnKeys);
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
        try (world; buckets) {
            if (place != null) place.close();
        }
    }
}
