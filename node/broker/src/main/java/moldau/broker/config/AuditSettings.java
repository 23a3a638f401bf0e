package moldau.broker.config;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofString;

import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;

/// The audit log. None of these can change at runtime, so that no client can turn the log off. See [BrokerSettings].
public final class AuditSettings {
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<String> DIR =
            TABLE.add(ofString("moldau.audit.dir", "").internal()
                    .note("The directory of the node's audit log; empty turns the audit log off."));
    public static final Setting<Integer> FILE_BYTES =
            TABLE.add(ofInt("moldau.audit.file.bytes", 100 << 20).between(1 << 10, 1 << 30).internal()
                    .note("The size at which the audit log is rotated."));
    public static final Setting<Integer> FILES =
            TABLE.add(ofInt("moldau.audit.files", 10).between(0, 100_000).internal()
                    .note("How many rotated files of the audit log are kept; 0 keeps all."));
    public static final Setting<Boolean> REQUIRED =
            TABLE.add(ofBoolean("moldau.audit.required", false).internal()
                    .note("Whether the node refuses changes while it cannot write its audit log."));

    private AuditSettings() {}
}
