package moldau.demo;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;

/// Made-up visitors of an outdoor shop: they come from somewhere, look around, and some of them buy.
/// One in twelve is a bot.
final class Visitors {
    static final String PAID = "Paid";
    static final List<String> STEPS = List.of(
            "Filled a basket", "Went to checkout", "Gave an address", "Chose a payment", PAID);

    private static final List<String> PAGES = List.of("/", "/", "/", "/sale/winter", "/sale/winter",
            "/shoes/trail-runner", "/shoes/trail-runner", "/jackets/rain", "/tents/two-persons",
            "/help/delivery", "/search?q=head+torch", "/bottles", "/maps", "/socks/wool");
    private static final List<String> SOURCES = List.of("", "", "", "google.com", "google.com",
            "Newsletter", "instagram.com", "hiking-forum.example", "bing.com");
    private static final List<String> COUNTRIES =
            List.of("DE", "DE", "DE", "DE", "CZ", "CZ", "CZ", "FR", "FR", "AT", "PL", "NL");
    private static final List<String> DEVICES =
            List.of("Phone", "Phone", "Phone", "Phone", "Phone", "Computer", "Computer", "Tablet");
    /// Of a hundred who took a step, how many take the next one.
    private static final int[] GO_ON = {55, 81, 88, 82, 91};

    /// Somebody on the site, or a bot.
    private final class Visitor {
        final String id = HexFormat.of().toHexDigits(chance.nextInt(), 8);
        final String source = any(SOURCES);
        final String country = any(COUNTRIES);
        final String device = any(DEVICES);
        final boolean isBot = chance.nextInt(12) == 0;
        int viewsLeft = 2 + chance.nextInt(12);
        int step = -1;

        PageView next() {
            viewsLeft--;
            boolean buys = step >= 0 || !isBot && chance.nextInt(25) == 0;
            if (!buys) return view(any(PAGES), "", 0);
            if (chance.nextInt(100) >= GO_ON[step + 1]) {
                // Who thinks better of it looks at one more page and goes.
                viewsLeft = 0;
                return view(any(PAGES), "", 0);
            }
            step++;
            boolean isPaid = step == STEPS.size() - 1;
            viewsLeft = isPaid ? 0 : Math.max(viewsLeft, 1);
            long cents = isPaid ? 1_290 + chance.nextInt(24) * 1_000 : 0;
            return view(step == 0 ? "/basket" : "/checkout/" + step, STEPS.get(step), cents);
        }

        private PageView view(String page, String reached, long cents) {
            return new PageView(page, source, country, device, reached, cents, isBot);
        }
    }

    private final Random chance;
    private final List<Visitor> here = new ArrayList<>();

    /// @param seed the same seed makes the same visitors
    Visitors(long seed) {
        chance = new Random(seed);
    }

    /// Makes `count` views; many visitors take turns, so that each has time to read.
    void browse(int count, BiConsumer<String, PageView> seen) {
        int crowd = Math.max(50, count * 20);
        for (int i = 0; i < count; i++) {
            if (here.size() < crowd) here.add(new Visitor());
            int at = chance.nextInt(here.size());
            Visitor visitor = here.get(at);
            seen.accept(visitor.id, visitor.next());
            if (visitor.viewsLeft > 0) continue;
            here.set(at, here.getLast());
            here.removeLast();
        }
    }

    private <T> T any(List<T> all) {
        return all.get(chance.nextInt(all.size()));
    }
}
