package moldau.backup;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.backup.ClusterState.Acl;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.ClusterState.Quota;
import moldau.backup.ClusterState.Settings;
import moldau.backup.ClusterState.User;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Summary;
import moldau.backup.Manifest.Topic;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// A manifest as a file: one JSON object per line. The first line has the format's version and the summary, and the
/// last line has the checksum of all before it. [ManifestSeal] encrypts this text.
final class ManifestText {
    static final String FORMAT = "moldau-backup";

    private static final int VERSION = 1;
    private static final Pattern SECRET = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern FILE_KEY = Pattern.compile("records/" + BackupStore.ID + "/\\w[\\w-]*\\.batches");

    private ManifestText() {}

    static byte[] write(Manifest manifest) {
        var out = new ByteArrayOutputStream();
        Consumer<Object> line = it -> out.writeBytes((PlainJson.write(it) + "\n").getBytes(StandardCharsets.UTF_8));
        Summary it = manifest.summary();
        line.accept(with("exempt", it.isExempt() ? true : null, PlainJson.object("format", FORMAT, "version", VERSION,
                "id", it.id(), "clusterId", it.clusterId(), "startedMs", it.startedMs(), "finishedMs", it.finishedMs(),
                "topicCount", it.topicCount(), "bytes", it.bytes(), "newBytes", it.newBytes(),
                "selection", it.selection(), "cutMs", manifest.coverage().cutMs(),
                "leftOut", manifest.coverage().leftOut(), "flaws", manifest.coverage().flaws())));
        manifest.topics().forEach(each -> line.accept(json(each)));
        json(manifest.state()).forEach(line);
        out.writeBytes(checksumLine(out.toByteArray(), out.size()));
        return out.toByteArray();
    }

    /// @param value null leaves the field out
    private static Map<String, Object> with(String name, Object value, Map<String, Object> others) {
        var all = new LinkedHashMap<>(others);
        if (value != null) all.put(name, value);
        return all;
    }

    private static byte[] checksumLine(byte[] bytes, int length) {
        MessageDigest digest = BackupStore.sha256();
        digest.update(bytes, 0, length);
        return ("{\"sha256\":\"" + BackupStore.hex(digest) + "\"}\n").getBytes(StandardCharsets.UTF_8);
    }

    private static Object json(Topic topic) {
        return PlainJson.object("type", "topic", "name", topic.name(), "id", topic.id(), "replicas", topic.replicas(),
                "configs", topic.configs(), "inherited", topic.inherited(),
                "partitions", map(topic.partitions(), it -> PlainJson.object(
                        "start", it.start(), "end", it.end(), "lastEpoch", it.lastEpoch(), "fullBytes", it.fullBytes(),
                        "fullMs", it.fullMs(), "files", map(it.files(), ManifestText::json))));
    }

    private static Object json(Offset at) {
        return with("state", at.state(), PlainJson.object(
                "topic", at.topic(), "partition", at.partition(), "offset", at.offset(), "metadata", at.metadata()));
    }

    private static Object json(RecordFile file) {
        return with("secret", file.secret(), PlainJson.object(
                "key", file.key(), "end", file.end(), "bytes", file.bytes(), "sha256", file.sha256()));
    }

    private static Stream<Map<String, Object>> json(ClusterState state) {
        return Stream.of(
                map(state.groups(), it -> PlainJson.object("type", "group", "group", it.group(), "share", it.isShare(),
                        "offsets", map(it.offsets(), ManifestText::json))),
                map(state.settings(), it -> PlainJson.object(
                        "type", "settings", "group", it.group(), "configs", it.configs())),
                map(state.acls(), it -> PlainJson.object("type", "acl", "resourceType", it.resourceType(),
                        "resourceName", it.resourceName(), "patternType", it.patternType(),
                        "principal", it.principal(), "host", it.host(), "operation", it.operation(),
                        "permission", it.permission())),
                map(state.users(), it -> PlainJson.object("type", "user", "name", it.name(),
                        "mechanism", it.mechanism(), "iterations", it.iterations(), "salt", it.salt(),
                        "storedKey", it.storedKey(), "serverKey", it.serverKey())),
                map(state.quotas(), it -> PlainJson.object(
                        "type", "quota", "entity", it.entity(), "limits", it.limits())))
                .flatMap(List::stream);
    }

    private static <A, B> List<B> map(List<A> all, Function<A, B> each) {
        return all.stream().map(each).toList();
    }

    /// Parses the summary in the manifest's first line, without verifying the checksum.
    ///
    /// @param file the file's name in error messages
    /// @param keyPair the key pair that decrypted the text, or null
    static Summary summary(byte[] bytes, String file, String keyPair) {
        int end = 0;
        while (end < bytes.length && bytes[end] != '\n') end++;
        try {
            JsonFields it = JsonFields.read(new String(bytes, 0, end, StandardCharsets.UTF_8));
            if (!it.text("format").equals(FORMAT)) throw new IllegalArgumentException("it has another format");
            if (it.number("version") != VERSION) {
                throw BackupFailure.refused("the backup file " + file + " has format version " + it.number("version")
                        + ", and this release reads versions up to " + ManifestSeal.VERSION
                        + ". Use a newer release of Moldau");
            }
            return new Summary(it.text("id"), it.text("clusterId"), whole(it, "startedMs"), whole(it, "finishedMs"),
                    it.number("topicCount"), whole(it, "bytes"), whole(it, "newBytes"), it.text("selection", null),
                    it.has("exempt") && it.flag("exempt"), keyPair);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw BackupFailure.damaged(file, "does not begin like a manifest: " + e.getMessage());
        }
    }

    static Manifest read(byte[] bytes, String file, String keyPair) {
        Summary summary = summary(bytes, file, keyPair);
        int length = bytes.length - 1;
        while (length > 0 && bytes[length - 1] != '\n') length--;
        if (!Arrays.equals(checksumLine(bytes, length), Arrays.copyOfRange(bytes, length, bytes.length))) {
            throw BackupFailure.damaged(file, "is corrupt or cut short: it does not end with its checksum");
        }
        var topics = new ArrayList<Topic>();
        var state = new ClusterState(
                new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Manifest.Coverage coverage;
        try {
            String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
            JsonFields first = JsonFields.read(text.lines().findFirst().orElse(""));
            coverage = new Manifest.Coverage(first.has("cutMs") ? whole(first, "cutMs") : 0,
                    sentences(first, "leftOut"), sentences(first, "flaws"));
            text.lines().skip(1).forEach(line -> add(JsonFields.read(line), topics, state));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw BackupFailure.damaged(file, "is not a valid manifest: " + e.getMessage());
        }
        var manifest = new Manifest(summary, topics, state, coverage);
        if (manifest.isEncryptedAlike()) return manifest;
        throw BackupFailure.damaged(file, "is not a valid manifest: only some of the backup is encrypted");
    }

    private static void add(JsonFields it, List<Topic> topics, ClusterState state) {
        switch (it.text("type")) {
            case "topic" -> topics.add(new Topic(it.text("name"), it.text("id"), it.number("replicas"),
                    texts(it.object("configs")), texts(it.object("inherited")),
                    map(it.objects("partitions"), ManifestText::partition)));
            case "group" -> state.groups().add(new GroupOffsets(it.text("group"), it.flag("share"),
                    map(it.objects("offsets"), ManifestText::offset)));
            case "settings" -> state.settings().add(new Settings(it.text("group", null), texts(it.object("configs"))));
            case "acl" -> state.acls().add(new Acl(it.number("resourceType"), it.text("resourceName"),
                    it.number("patternType"), it.text("principal"), it.text("host"), it.number("operation"),
                    it.number("permission")));
            case "user" -> state.users().add(new User(it.text("name"), it.number("mechanism"), it.number("iterations"),
                    it.text("salt"), it.text("storedKey"), it.text("serverKey")));
            case "quota" -> {
                var limits = new TreeMap<String, Double>();
                JsonFields given = it.object("limits");
                for (String key : given.all().keySet()) limits.put(key, number(given, key).doubleValue());
                state.quotas().add(new Quota(texts(it.object("entity")), limits));
            }
            default -> throw new IllegalArgumentException("unknown type " + it.text("type"));
        }
    }

    private static List<String> sentences(JsonFields it, String name) {
        return it.all().get(name) instanceof List<?> all ? all.stream().map(String::valueOf).toList() : List.of();
    }

    private static Offset offset(JsonFields it) {
        String state = it.text("state", null);
        // Validate the Base64 now, so that a restore fails before it has changed anything.
        if (state != null) Base64.getDecoder().decode(state);
        return new Offset(
                it.text("topic"), it.number("partition"), whole(it, "offset"), it.text("metadata", ""), state);
    }

    private static Partition partition(JsonFields it) {
        List<RecordFile> files = map(it.objects("files"), file -> new RecordFile(file.text("key"),
                whole(file, "end"), whole(file, "bytes"), file.text("sha256"), file.text("secret", null)));
        for (RecordFile each : files) {
            // Pruning deletes these keys, so none may lead out of the backup.
            if (!FILE_KEY.matcher(each.key()).matches()) throw new IllegalArgumentException("bad key " + each.key());
            if (each.secret() != null && !SECRET.matcher(each.secret()).matches()) {
                throw new IllegalArgumentException("bad secret of " + each.key());
            }
        }
        long start = whole(it, "start");
        long end = whole(it, "end");
        if (start < 0 || start > end) throw new IllegalArgumentException("a partition from " + start + " to " + end);
        return new Partition(start, end, it.number("lastEpoch"), whole(it, "fullBytes"),
                it.has("fullMs") ? whole(it, "fullMs") : 0, files);
    }

    private static Map<String, String> texts(JsonFields it) {
        var texts = new TreeMap<String, String>();
        for (String key : it.all().keySet()) texts.put(key, it.text(key, null));
        return texts;
    }

    private static long whole(JsonFields it, String name) {
        return number(it, name).longValueExact();
    }

    private static BigDecimal number(JsonFields it, String name) {
        if (it.all().get(name) instanceof Number number) return new BigDecimal(number.toString());
        throw new IllegalArgumentException(name + " must be a number");
    }
}
