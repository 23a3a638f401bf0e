package moldau.broker.config;

import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// The settings of the balancer and of the commands that move replicas. The broker only validates and describes them.
/// See [BrokerSettings].
public final class BalanceSettings {
    public static final SettingTable TABLE = new SettingTable();

    private static final long YEAR_MS = 365 * 86_400_000L;
    private static final long TERABYTE = 1_000_000_000_000L;

    public static final Setting<String> MOLDAU_BALANCE =
            TABLE.add(ofString("moldau.balance", "advise").oneOf("off", "advise", "act").clusterWide().internal()
                    .note("Whether the balancer moves replicas without a command (`act`), only reports what should "
                            + "move (`advise`), or does neither. Topics gain the replicas of their default unless it "
                            + "is `off`."));
    public static final Setting<Long> MOLDAU_BALANCE_LOST_BROKER_MS =
            TABLE.add(ofLong("moldau.balance.lost.broker.ms", 900_000).between(1_000, YEAR_MS).clusterWide().internal()
                    .note("How long a broker is away, or a log directory offline, before its replicas are replaced."));
    public static final Setting<Long> MOLDAU_BALANCE_DELAY_MS =
            TABLE.add(ofLong("moldau.balance.delay.ms", 60_000).between(1_000, YEAR_MS).clusterWide().internal()
                    .note("How long no broker must have come or gone before a new broker gets its share."));
    public static final Setting<Long> MOLDAU_BALANCE_IMBALANCE_MS =
            TABLE.add(ofLong("moldau.balance.imbalance.ms", 1_800_000).between(1_000, YEAR_MS).clusterWide().internal()
                    .note("How long an imbalance must last, without a reassignment by an operator, before it is "
                            + "evened out."));
    public static final Setting<Long> MOLDAU_BALANCE_BYTES_PER_SECOND =
            TABLE.add(ofLong("moldau.balance.bytes.per.second", 52_428_800).between(1_000, TERABYTE).clusterWide()
                    .internal()
                    .note("Bytes per second that each broker copies for moves, in addition to what producers write "
                            + "to the moving partitions."));
    public static final Setting<Integer> MOLDAU_BALANCE_MOVES_PER_BROKER =
            TABLE.add(ofInt("moldau.balance.moves.per.broker", 3).between(1, 1_000).clusterWide().internal()
                    .note("Partitions that a broker copies or sends at the same time. Ten partitions below 1 MiB "
                            + "count as one."));
    public static final Setting<Integer> MOLDAU_BALANCE_DISK_PERCENT =
            TABLE.add(ofInt("moldau.balance.disk.percent", 80).between(10, 99).clusterWide().internal()
                    .note("Disk usage above which replicas are moved off a disk, and up to which moves may fill it."));
    public static final Setting<List<String>> MOLDAU_BALANCE_DRAINED_BROKERS =
            TABLE.add(ofList("moldau.balance.drained.brokers").limit(BrokerIds.LIMIT).clusterWide().internal()
                    .note("Brokers to which the balancer moves nothing. `moldau broker drain` adds to the list, and "
                            + "`moldau balance --apply` clears it."));
    public static final Setting<List<String>> MOLDAU_BALANCE_REMOVED_BROKERS =
            TABLE.add(ofList("moldau.balance.removed.brokers").limit(BrokerIds.LIMIT).clusterWide().internal()
                    .note("Brokers that are unregistered once they are empty and have stopped. `moldau broker "
                            + "remove` adds to the list."));
    public static final Setting<Long> MOLDAU_BALANCE_THROTTLE =
            TABLE.add(ofLong("moldau.balance.throttle").atLeast(0).clusterWide().internal()
                    .note("Marks the replication throttle as Moldau's own while moves are running. Do not set it."));
    public static final Setting<String> MOLDAU_BALANCE_HISTORY =
            TABLE.add(ofString("moldau.balance.history", "").clusterWide().internal()
                    .note("The last moves, which the balancer stores and `moldau balance history` shows. Do not set "
                            + "it."));

    private BalanceSettings() {}

    private enum BrokerIds implements Limit {
        LIMIT;

        @Override
        public String complaint(Object value) {
            for (Object each : (List<?>) value) {
                if (!((String) each).matches("\\d{1,9}")) return "'" + each + "' is not a broker id";
            }
            return "";
        }
    }
}
