package moldau.cli.backup;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.backup.ClusterState;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.objectstore.StoreFault;
import moldau.base.os.JobGuard;
import moldau.base.os.OsWorld;
import moldau.base.os.Periodic;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.ProgressLine;
import moldau.cli.terminal.Terminal;
import moldau.server.backup.BackupLocation;

/// What the commands share: where the backups are, which topics are meant, and how failures are shown.
public final class Location {
    static final String STORE_CONFIG = "--store-config";
    static final String ALLOW_UNENCRYPTED = "--allow-unencrypted";
    private static final long OUTAGE_CHECK_MS = 2_000;

    private Location() {}

    static Grammar options(Grammar grammar) {
        return grammar.value(STORE_CONFIG, "file", "a properties file with the key pairs and a bucket's settings");
    }

    /// Adds the options of commands that call [#read].
    static Grammar readerOptions(Grammar grammar) {
        return options(grammar).flag(ALLOW_UNENCRYPTED, "accept an unencrypted backup although you have named keys");
    }

    /// Like [#use], for commands that trust a backup's contents. If keys are configured, unencrypted backups are
    /// rejected unless `--allow-unencrypted` is given.
    static int read(Terminal terminal, Arguments given, ToIntFunction<BackupStore> work) {
        return use(terminal, given, false, store -> {
            if (!given.has(ALLOW_UNENCRYPTED)) store.refuseUnencryptedIfKeyed();
            return work.applyAsInt(store);
        });
    }

    /// Opens the directory or bucket that the command's only positional argument names, and runs `work` on it.
    static int use(Terminal terminal, Arguments given, boolean creates, ToIntFunction<BackupStore> work) {
        return use(terminal, given.onlyWord("a directory or s3://bucket/prefix"), given.get(STORE_CONFIG, null),
                creates, work);
    }

    /// @param storeConfig the path of a properties file, or null
    static int use(
            Terminal terminal, String location, String storeConfig, boolean creates, ToIntFunction<BackupStore> work) {
        Map<String, String> settings = storeConfig == null ? Map.of() : SettingsFile.read(storeConfig);
        try (OsWorld own = terminal.world() != null ? null
                    : new OsWorld(OsWorld.Options.standard().withName("backup").withLoops(1));
                BackupStore store = BackupLocation.open(
                        own == null ? terminal.world() : own, location, settings, terminal.environment(), creates);
                Periodic _ = reportOutages(terminal, () -> store.retrying().stream().findFirst())) {
            return work.applyAsInt(store);
        } catch (BackupFailure e) {
            throw switch (e.kind()) {
                case DAMAGED -> Failure.of(Exit.FAILED, "M-2150 BACKUP_DAMAGED", e.getMessage())
                        .hint("other backups", "moldau backup ls " + location)
                        .hint("without a damaged file of records", "moldau restore " + location + " --skip-damaged");
                case NOT_FOUND -> Failure.of(Exit.NOT_FOUND, "M-2151 NO_BACKUP", e.getMessage());
                case BUSY, REFUSED -> Failure.of(Exit.FAILED, "M-2152 BACKUP_REFUSED", e.getMessage());
            };
        } catch (StoreFault e) {
            throw Failure.of(Exit.FAILED, "M-2152 BACKUP_REFUSED", "cannot use " + location + ": " + e.getMessage());
        }
    }

    /// A command may wait minutes for an object store, and must not look as if it hung.
    ///
    /// @param retrying says why a call is being repeated
    public static Periodic reportOutages(Terminal terminal, Supplier<Optional<String>> retrying) {
        var wasWaiting = new AtomicBoolean();
        var guard = new JobGuard("backup-outages", bug -> notes(terminal).accept(bug.toString()));
        return new Periodic(guard, () -> OUTAGE_CHECK_MS, () -> {
            Optional<String> reason = retrying.get();
            if (wasWaiting.getAndSet(reason.isPresent())) return;
            reason.ifPresent(it -> notes(terminal).accept("Waiting for the object store: " + it));
        }).start();
    }

    public static Pattern pattern(Arguments given, String option) {
        try {
            return Pattern.compile(given.get(option, ".*"));
        } catch (PatternSyntaxException e) {
            throw given.grammar().misused(option + " needs a regular expression: " + e.getDescription());
        }
    }

    static Consumer<String> notes(Terminal terminal) {
        return note -> terminal.err().println("note: " + Printable.escape(note));
    }

    /// Adds up bytes from several threads for a progress line.
    static LongConsumer progress(ProgressLine line) {
        long[] done = {0};
        return bytes -> {
            synchronized (done) {
                line.at(done[0] += bytes);
            }
        };
    }

    /// Names what a backup holds besides topics and groups.
    static String access(ClusterState state) {
        return Amounts.many(state.users().stream().map(ClusterState.User::name).distinct().count(), "user") + ", "
                + Amounts.many(state.acls().size(), "ACL") + ", " + Amounts.many(state.quotas().size(), "quota");
    }
}
