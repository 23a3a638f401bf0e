package moldau.cli.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.backup.BackupRekeying;
import moldau.backup.Workers;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.objectstore.ObjectStore;
import moldau.base.objectstore.RekeyOutcome;
import moldau.base.objectstore.StoreFault;
import moldau.base.os.OsWorld;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.EnvironmentSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.config.TieringSettings;
import moldau.broker.tier.TierStores;
import moldau.cli.local.SettingsFile;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.log.tier.SegmentRekeying;

/// `moldau rekey`: wraps the keys of remote segments and of backups with the key pair that their settings name now.
public final class RekeyCommand {
    private static final String BACKUPS = "--backups";
    private static final String OFFLINE = "--offline";
    private static final String FAILED = "M-2154 REKEY_FAILED";
    private static final int THREADS = 8;
    private static final int PROBLEMS_SHOWN_MAX = 20;

    private final Terminal terminal;
    private final Arguments given;
    private final boolean isDryRun;
    private final AtomicInteger problems = new AtomicInteger();

    private RekeyCommand(Terminal terminal, Arguments given) {
        this.terminal = terminal;
        this.given = given;
        this.isDryRun = given.has("--dry-run");
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Location.options(Session.grammar(
                "moldau rekey [SERVER.PROPERTIES] [--backups DIRECTORY|s3://BUCKET/PREFIX --store-config FILE]"))
                .value(BACKUPS, "location", "these backups, instead of those of the node's schedule")
                .flag(OFFLINE, "do not check that the running brokers use the new key pair")
                .flag("--dry-run", "only count what would change"), words);
        if (given == null) return Exit.OK;
        given.require(BACKUPS, Location.STORE_CONFIG);
        given.require(Location.STORE_CONFIG, BACKUPS);
        if (given.words().isEmpty() && !given.has(BACKUPS)) {
            throw given.grammar().misused("needs a broker's server.properties, or " + BACKUPS);
        }
        return new RekeyCommand(terminal, given).rekey();
    }

    private int rekey() {
        Settings node = nodeSettings();
        boolean hasTier = TierStoreSettings.place(node) != TierStoreSettings.Place.NOWHERE
                && TierStoreSettings.store(node).get(TierStoreSettings.ENCRYPTS);
        String location = given.get(BACKUPS, node.get(BrokerSettings.MOLDAU_BACKUP_TO));
        String storeConfig = given.get(Location.STORE_CONFIG, node.get(BrokerSettings.MOLDAU_BACKUP_STORE_CONFIG));
        boolean hasBackups = given.has(BACKUPS) || !location.isEmpty() && namesKeyPair(storeConfig);
        if (!hasTier && !hasBackups) {
            throw Failure.of(Exit.FAILED, FAILED, "these settings encrypt neither remote storage nor backups");
        }
        if (hasTier) rekeyTier(node);
        else if (!given.words().isEmpty()) terminal.out().println("remote storage: no key pair is named");
        if (hasBackups) rekeyBackups(location, storeConfig);
        else terminal.out().println("backups: no key pair is named");
        if (problems.get() == 0) return Exit.OK;
        throw Failure.of(Exit.FAILED, FAILED, Amounts.many(problems.get(), "key") + " could not be wrapped. Keep the"
                + " old key pairs, and run the command again when the cause is gone");
    }

    private static boolean namesKeyPair(String storeConfig) {
        return !storeConfig.isEmpty() && Boolean.parseBoolean(
                SettingsFile.read(storeConfig).getOrDefault(TierStoreSettings.ENCRYPTS.key(), "").strip());
    }

    /// Reads the broker's settings from its file and from environment variables, which containers use. The node's id
    /// and roles do not matter here, so they default to placeholders.
    private Settings nodeSettings() {
        var texts = new HashMap<>(
                Map.of("node.id", "0", "process.roles", "broker", "controller.listener.names", "CONTROLLER"));
        if (!given.words().isEmpty()) {
            texts.putAll(SettingsFile.read(given.onlyWord("a broker's server.properties")));
            texts.putAll(EnvironmentSettings.read(terminal.environment()));
        }
        var complaints = new ArrayList<String>();
        switch (Settings.parse(BrokerSettings.TABLE, texts)) {
            case Settings.Parsed.Good(Settings node) -> {
                TierStoreSettings.check(node, complaints, new ArrayList<>());
                if (complaints.isEmpty()) return node;
            }
            case Settings.Parsed.Bad bad -> complaints.addAll(bad.complaints());
        }
        throw Failure.of(Exit.FAILED, "M-2002 INVALID_SETTINGS", String.join(" ", complaints));
    }

    private void rekeyTier(Settings node) {
        Settings settings = TierStoreSettings.store(node);
        String pair = settings.get(TierStoreSettings.KEY_PAIR);
        if (!given.has(OFFLINE)) Session.run(terminal, given, null, cluster -> checkBrokers(cluster.admin(), node));
        try (var world = new OsWorld(OsWorld.Options.standard().withName("rekey").withLoops(1));
                ObjectStore store = TierStores.open(world, node)) {
            var rekeying = new SegmentRekeying(store, settings.get(TierStoreSettings.KEY_PREFIX),
                    TierStores.keys(world, settings), UUID.randomUUID().toString());
            List<RekeyOutcome> outcomes = Workers.map(rekeying.partitions(), THREADS,
                    each -> rekeying.rekey(each, isDryRun, this::problem)).stream().flatMap(List::stream).toList();
            report("remote storage", "segment", pair, outcomes);
            if (outcomes.isEmpty()) {
                Location.notes(terminal).accept("The command found no segment. If topics use remote storage, this file"
                        + " names another place than the brokers do. Keep the old key pair then.");
            }
        } catch (SettingsRefused | StoreFault e) {
            throw Failure.of(Exit.FAILED, FAILED, "cannot use remote storage: " + e.getMessage());
        }
    }

    /// Checks that all brokers use the same key pair, bucket and key prefix as the file. A broker without the new pair
    /// could no longer read the segments, and would write new ones with the old pair. Rekeying the wrong location would
    /// succeed, so the old pair would seem unused. Directories are not compared, because mount points can differ.
    private static int checkBrokers(ClusterAdmin admin, Settings node) {
        String prefix = node.get(TieringSettings.REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX);
        String pairKey = prefix + TierStoreSettings.KEY_PAIR.key();
        for (var broker : admin.nodes().describe().brokers()) {
            int id = broker.brokerId();
            if (!agrees(admin, id, node, pairKey)) {
                throw Failure.of(Exit.FAILED, FAILED, "broker " + id + " does not show " + pairKey + "="
                        + node.given().get(pairKey).strip() + ". Restart every broker with the new key pair first")
                        .hint("if it only hides the setting", "add " + OFFLINE);
            }
            for (String key : List.of(TierStoreSettings.BUCKET.key(), TierStoreSettings.KEY_PREFIX.key())) {
                if (agrees(admin, id, node, prefix + key)) continue;
                throw Failure.of(Exit.FAILED, FAILED, "broker " + id + " has another " + prefix + key
                        + " than this file. Put the broker's value into the file");
            }
        }
        return Exit.OK;
    }

    private static boolean agrees(ClusterAdmin admin, int broker, Settings node, String key) {
        String shown = admin.configs().of(AdminConfigs.BROKER, Integer.toString(broker), List.of(key)).stream()
                .map(each -> each.value()).filter(Objects::nonNull).findFirst().orElse("");
        return shown.strip().equals(node.given().getOrDefault(key, "").strip());
    }

    private void rekeyBackups(String location, String storeConfig) {
        Location.use(terminal, location, storeConfig, false, store -> {
            var rekeying = new BackupRekeying(store, System::currentTimeMillis, this::problem);
            // Success would tell the operator that no backup needs the old key pair any more.
            if (store.ids().isEmpty()) {
                throw Failure.of(Exit.NOT_FOUND, FAILED, "there is no backup in " + store + ". Keep the old key pairs,"
                        + " and name the location exactly as `moldau backup` got it");
            }
            report("backups in " + store, "backup", store.keyPair(), rekeying.run(isDryRun));
            return Exit.OK;
        });
    }

    private void problem(String text) {
        if (problems.incrementAndGet() <= PROBLEMS_SHOWN_MAX) terminal.err().println(Printable.escape(text));
    }

    private void report(String where, String noun, String pair, List<RekeyOutcome> outcomes) {
        terminal.out().println(where + ": " + (isDryRun ? "would move " : "moved ")
                + Amounts.many(Collections.frequency(outcomes, RekeyOutcome.REWRAPPED), noun) + " to key pair "
                + Printable.escape(pair) + "; " + Collections.frequency(outcomes, RekeyOutcome.CURRENT)
                + " had it already, " + Collections.frequency(outcomes, RekeyOutcome.UNENCRYPTED) + " not encrypted, "
                + Collections.frequency(outcomes, RekeyOutcome.FAILED) + " failed");
        terminal.out().flush();
    }
}
