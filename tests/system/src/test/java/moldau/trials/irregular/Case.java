package moldau.trials.irregular;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/// A sample in one version, with one oddity.
///
/// @param path of the field that is odd; [#WHOLE] if the encoding is
record Case(Sample sample, int version, String path, Oddity oddity) {
    static final String WHOLE = "-";

    private static final List<Pattern> SKIPPED = Sample.entries("skipped.txt").stream().map(Pattern::compile).toList();

    /// The sample as it is, in the newest version.
    static Case plain(Sample sample) {
        return new Case(sample, sample.api().versionMax(), WHOLE, Oddity.NONE);
    }

    /// Varies the encoding in every version, and each field in the newest version that has it. Null and empty values,
    /// whose meaning often changes between versions, are also tried in the oldest.
    ///
    /// @param isExhaustive gives each field every oddity in every version
    static List<Case> all(Sample sample, boolean isExhaustive) {
        var all = new ArrayList<Case>();
        var ofFields = new LinkedHashMap<Map.Entry<String, Oddity>, List<Case>>();
        for (int version = sample.api().versionMin(); version <= sample.api().versionMax(); version++) {
            var plain = new Case(sample, version, WHOLE, Oddity.NONE);
            byte[] plainBytes = plain.outline();
            var ofVersion = new ArrayList<Case>();
            for (Oddity oddity : Oddity.OF_ENCODING) ofVersion.add(plain.with(WHOLE, oddity));
            if (sample.api().onBroker()) ofVersion.addAll(new Encoder(plain, Scene.OUTLINE).variations());
            for (Case each : ofVersion) {
                boolean isPlain = each.oddity != Oddity.NONE && Arrays.equals(plainBytes, each.outline());
                if (isPlain || SKIPPED.stream().anyMatch(skip -> skip.matcher(each.toString()).matches())) continue;
                if (isExhaustive || each.path.equals(WHOLE)) {
                    all.add(each);
                } else if (!Oddity.ONLY_IF_EXHAUSTIVE.contains(each.oddity)) {
                    ofFields.computeIfAbsent(Map.entry(each.path, each.oddity), _ -> new ArrayList<>()).add(each);
                }
            }
        }
        for (List<Case> versions : ofFields.values()) {
            Oddity oddity = versions.getFirst().oddity;
            if (versions.size() > 1 && (oddity == Oddity.NULL || oddity == Oddity.EMPTY)) all.add(versions.getFirst());
            all.add(versions.getLast());
        }
        return all;
    }

    Case with(String path, Oddity oddity) {
        return new Case(sample, version, path, oddity);
    }

    ApiKeys key() {
        return ApiKeys.forId(sample.api().key());
    }

    private byte[] outline() {
        return new Encoder(this, Scene.OUTLINE).frame();
    }

    @Override
    public String toString() {
        return sample.name() + " v" + version + " " + path + " " + oddity;
    }
}
