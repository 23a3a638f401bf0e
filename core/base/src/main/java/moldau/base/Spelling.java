package moldau.base;

import java.util.Collection;

/// "Did you mean": the word with the fewest letters to change.
public final class Spelling {
    private Spelling() {}

    /// @return empty if more than a third of the letters, rounded up, would have to change
    public static String to(String word, Collection<String> candidates) {
        int best = (word.length() + 2) / 3 + 1;
        String nearest = "";
        for (String candidate : candidates) {
            if (Math.abs(candidate.length() - word.length()) >= best) continue;
            int distance = distance(word, candidate);
            if (distance < best) {
                best = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /// Letters to insert, delete, replace or swap with their neighbour (optimal string alignment).
    private static int distance(String a, String b) {
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) last[j] = j;
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(last[j], row[j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2)
                        && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = row;
            row = free;
        }
        return last[b.length()];
    }
}
