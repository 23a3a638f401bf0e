package moldau.cli.race;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import moldau.cli.race.SampleType.Scalar;
import moldau.cli.race.SampleType.Several;
import moldau.cli.race.SampleType.Struct;

/// The kinds of records that the commands are timed with. Each has the amount [#TOTAL], which conditions ask for.
enum SampleShape {
    NARROW("8 fields in ASCII", 1),
    WIDE("200 fields in many scripts", 25),
    NESTED("objects and lists in many scripts", 2);

    static final String TOTAL = "total";

    private static final int WIDE_FIELDS = 200;
    private static final Scalar PLACE = Scalar.oneOf("Žďár nad Sázavou", "東京都", "Αθήνα", "Portland, Oregon", "Київ",
            "Lyon", "🌍 online");
    private static final Scalar MOMENT = Scalar.text(
            random -> Instant.ofEpochMilli(random.nextLong(1_700_000_000_000L, 1_800_000_000_000L)).toString());

    final String description;
    /// How many narrow records have about the bytes of one of these.
    final int weight;

    SampleShape(String description, int weight) {
        this.description = description;
        this.weight = weight;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the type of one round's records, whose fields come in another order each time.
    Struct type(RandomGenerator random) {
        Struct usual = usualType();
        var fields = new ArrayList<>(usual.fields().keySet());
        Collections.shuffle(fields, random);
        var shuffled = new LinkedHashMap<String, SampleType>();
        fields.forEach(each -> shuffled.put(each, usual.fields().get(each)));
        return new Struct(usual.name(), shuffled);
    }

    private Struct usualType() {
        Struct order = new Struct("Order").with("id", Scalar.below(10_000_000)).with(TOTAL, Scalar.MONEY);
        return switch (this) {
            case NARROW -> order.with("customer", Scalar.numbered("customer-", 50_000))
                    .with("country", Scalar.oneOf("DE", "FR", "CZ", "US"))
                    .with("city", Scalar.oneOf("Brno", "Lyon", "Bonn", "Reno"))
                    .with("items", Scalar.below(20))
                    .with("paid", Scalar.FLAG)
                    .with("note", Scalar.numbered("please leave the parcel at door ", 99));
            case WIDE -> widened(order);
            case NESTED -> order.with("placed", MOMENT)
                    .with("customer", new Struct("Customer").with("name", Scalar.numbered("zákazník ", 50_000))
                            .with("address", new Struct("Address").with("city", PLACE).with("door", Scalar.below(99))))
                    .with("lines", new Several(new Struct("Line").with("article", Scalar.numbered("a-", 1000))
                            .with("count", Scalar.below(9)).with("weight", Scalar.MEASUREMENT), 4));
        };
    }

    private static Struct widened(Struct narrow) {
        List<Scalar> kinds = List.of(Scalar.below(10_000), Scalar.MONEY, PLACE, Scalar.FLAG);
        Struct wide = narrow;
        for (int i = narrow.fields().size(); i < WIDE_FIELDS; i++) {
            wide = wide.with("feature_" + i, kinds.get(i % kinds.size()));
        }
        return wide;
    }
}
