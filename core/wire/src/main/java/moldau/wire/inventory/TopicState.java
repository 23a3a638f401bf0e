package moldau.wire.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.mirror.TopicMirror;

/// What mirrors, fences, restores, moves and queues store among a topic's settings, and how that is kept from other
/// tools.
///
/// Such a tool takes every entry whose source is the topic for a user's setting, and deletes, replaces or copies it.
/// So the list of all settings gives the state as read-only defaults. Whoever names an entry can read and change it.
///
/// Some tools write back the whole list, defaults included. The list therefore has one more entry, [#LISTED], by which
/// the controller knows that the state in a request is only a copy.
public final class TopicState {
    /// The setting that a topic has while `moldau restore` fills it.
    public static final String RESTORE_FROM = "moldau.restore.from";
    /// The setting with which a restore keeps old records. A tool that took it for a user's would delete it, and them.
    public static final String RETENTION_FROM = "moldau.retention.from.ms";
    /// The topics of whose jobs a dead-letter topic has copies. Its readers need the permission to read those too.
    public static final String LETTER_SOURCES = "moldau.dead.letter.sources";
    /// The entry that names the state in a list of all settings. It is never stored.
    public static final String LISTED = "moldau.managed.settings";
    /// Sources and types of a setting, as DescribeConfigs numbers them.
    private static final byte OF_TOPIC = 1;
    private static final byte DEFAULT = 5;
    private static final byte LIST = 7;

    private TopicState() {}

    /// Whether all of this setting is state. A [ThrottleList] is shared with users.
    public static boolean has(String key) {
        return TopicMirror.isMirrorSetting(key) || key.equals(TopicMirror.MOVED_TO) || key.equals(RESTORE_FROM)
                || key.equals(RETENTION_FROM) || key.equals(LETTER_SOURCES);
    }

    /// Returns the list of all settings of a topic as users see it. A list that has this form already stays as it is.
    public static List<Config> setApart(List<Config> stored) {
        var listed = new ArrayList<Config>(stored.size() + 1);
        var state = new TreeSet<String>();
        for (Config each : stored) {
            Config shown = each.configSource() == OF_TOPIC ? setApart(each) : each;
            if (shown.configSource() != each.configSource()) state.add(each.name());
            listed.add(shown);
        }
        if (state.isEmpty()) return listed;
        listed.add(new Config(LISTED, String.join(",", state), true, DEFAULT, false, List.of(), LIST, null));
        return listed;
    }

    private static Config setApart(Config stored) {
        if (ThrottleList.KEYS.contains(stored.name())) {
            ThrottleList list = ThrottleList.of(stored.value());
            if (list.ofMoves().isEmpty()) return stored;
            if (!list.ofUser().isEmpty()) return stored.withValue(list.userValue());
        } else if (!has(stored.name())) {
            return stored;
        }
        return stored.withConfigSource(DEFAULT).withReadOnly(true);
    }

    /// Whether [#setApart(List)] has given this entry the look of a default.
    public static boolean isApart(Config described) {
        boolean mayBeState = has(described.name()) || ThrottleList.KEYS.contains(described.name())
                && !ThrottleList.of(described.value()).ofMoves().isEmpty();
        return mayBeState && described.readOnly() && described.configSource() == DEFAULT;
    }

    /// Whether the topic stores this entry, as a user's setting or as state.
    public static boolean isStored(Config described) {
        return described.configSource() == OF_TOPIC || isApart(described);
    }

    /// Returns the rows of a request for one topic, without the state that a tool has copied from a list.
    public static <R> List<R> withoutCopied(List<R> rows, Function<R, String> key, Function<R, String> value) {
        if (rows.stream().map(key).noneMatch(LISTED::equals)) return rows;
        return rows.stream().filter(each -> !isState(key.apply(each), value.apply(each))).toList();
    }

    private static boolean isState(String key, String value) {
        return key.equals(LISTED) || has(key)
                || ThrottleList.KEYS.contains(key) && !ThrottleList.of(value).ofMoves().isEmpty();
    }
}
