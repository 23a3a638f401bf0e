package moldau.analytics.demo;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import moldau.analytics.count.PageView;
import moldau.analytics.count.PageView.Origin;
import moldau.analytics.count.PageView.Profile;

/// Made-up visitors of an outdoor shop: they come from somewhere, look around, and some of them buy.
/// One in twelve is a bot.
final class Visitors {
    static final String PAID = "Paid";
    static final List<String> STEPS = List.of(
            "Filled a basket", "Went to checkout", "Gave an address", "Chose a payment", PAID);

    private static final List<String> PAGES = List.of("/", "/", "/", "/sale/winter", "/sale/winter",
            "/shoes/trail-runner", "/shoes/trail-runner", "/jackets/rain", "/tents/two-persons",
            "/help/delivery", "/search", "/bottles", "/maps", "/socks/wool");
    private static final List<Origin> ORIGINS = List.of(Origin.DIRECT, Origin.DIRECT, Origin.DIRECT, Origin.DIRECT,
            from("google.com"), from("google.com"), from("google.com"), new Origin("google.com", "cpc", "winter-sale"),
            new Origin("Newsletter", "email", "winter-sale"), new Origin("Newsletter", "email", "new-maps"),
            from("instagram.com"), from("hiking-forum.example"), from("bing.com"), from("chatgpt.com"));
    private static final List<String> COUNTRIES =
            List.of("DE", "DE", "DE", "DE", "CZ", "CZ", "CZ", "FR", "FR", "AT", "PL", "NL", "US", "CH");
    private static final List<String> CLIENTS = List.of("Phone Safari iOS", "Phone Safari iOS", "Phone Chrome Android",
            "Phone Chrome Android", "Phone Firefox Android", "Computer Chrome Windows", "Computer Edge Windows",
            "Computer Firefox Linux", "Computer Safari macOS", "Tablet Safari iOS");
    /// Of a hundred who took a step, how many take the next one.
    private static final int[] GO_ON = {55, 81, 88, 82, 91};

    /// Somebody on the site, or a bot.
    private final class Visitor {
        final String id = id(chance);
        final Origin origin = origin(chance);
        final Profile profile = profile(chance);
        final boolean isBot = chance.nextInt(12) == 0;
        int viewsLeft = chance.nextInt(3) == 0 ? 1 : 2 + chance.nextInt(16);
        int step = -1;

        PageView next() {
            viewsLeft--;
            boolean buys = step >= 0 || !isBot && chance.nextInt(25) == 0;
            if (!buys) return view(any(chance, PAGES), "", 0);
            if (chance.nextInt(100) >= GO_ON[step + 1]) {
                // A visitor who abandons the purchase views one more page and leaves.
                viewsLeft = 0;
                return view(any(chance, PAGES), "", 0);
            }
            step++;
            boolean isPaid = step == STEPS.size() - 1;
            viewsLeft = isPaid ? 0 : Math.max(viewsLeft, 1);
            long cents = isPaid ? 1_290 + chance.nextInt(24) * 1_000 : 0;
            return view(step == 0 ? "/basket" : "/checkout/" + step, STEPS.get(step), cents);
        }

        private PageView view(String page, String reached, long cents) {
            return new PageView(AnalyticsDemo.SHOP, 0, page, reached, cents, origin, profile, isBot);
        }
    }

    private final Random chance;
    private final List<Visitor> here = new ArrayList<>();

    /// @param seed the same seed makes the same visitors
    Visitors(long seed) {
        chance = new Random(seed);
    }

    /// Generates `count` page views. They are spread over many visitors, so that each pauses between pages.
    void browse(int count, BiConsumer<String, PageView> seen) {
        int crowd = Math.max(50, count * 200);
        for (int i = 0; i < count; i++) {
            while (here.size() < crowd) here.add(new Visitor());
            int at = chance.nextInt(here.size());
            Visitor visitor = here.get(at);
            seen.accept(visitor.id, visitor.next());
            if (visitor.viewsLeft > 0) continue;
            here.set(at, here.getLast());
            here.removeLast();
        }
    }

    private static Origin from(String host) {
        return new Origin(host, "", "");
    }

    static String id(Random chance) {
        return HexFormat.of().toHexDigits(chance.nextLong());
    }

    static Origin origin(Random chance) {
        return any(chance, ORIGINS);
    }

    static Profile profile(Random chance) {
        String[] client = any(chance, CLIENTS).split(" ");
        return new Profile(any(chance, COUNTRIES), client[0], client[1], client[2]);
    }

    static <T> T any(Random chance, List<T> all) {
        return all.get(chance.nextInt(all.size()));
    }
}
