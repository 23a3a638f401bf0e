import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Does what the race says on its standard input, and answers each line with `done`: `open KIND key=value ...` with
/// tabs between the words, `round LOAD COUNT`, `close LOAD`, and `ask LOAD QUESTION`, whose answer follows the `done`.
/// Loads are numbered from 0 as they are opened.
final class LoadRunner implements Load.Marks {
    interface Opener {
        Load open(String kind, LoadSetup setup) throws Exception;
    }

    private final Opener opener;
    private final BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private final PrintStream answers = System.out;
    private final List<Load> loads = new ArrayList<>();

    private LoadRunner(Opener opener) {
        this.opener = opener;
    }

    /// Ends the process when the input ends.
    static void serve(Opener opener) {
        var runner = new LoadRunner(opener);
        // Standard output carries the replies to the benchmark, so library output is redirected to standard error.
        System.setOut(System.err);
        try {
            for (String order; (order = runner.orders.readLine()) != null;) runner.obey(order.split("\t"));
            Runtime.getRuntime().halt(0);
        } catch (Throwable e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private void obey(String[] words) throws Exception {
        String answer = "";
        switch (words[0]) {
            case "ask" -> answer = loads.get(Integer.parseInt(words[1])).answer(words[2]);
            case "open" -> loads.add(open(words));
            case "round" -> loads.get(Integer.parseInt(words[1])).round(Integer.parseInt(words[2]), this);
            case "close" -> loads.set(Integer.parseInt(words[1]), null).close();
            default -> throw new IllegalArgumentException("There is no order " + words[0]);
        }
        answers.println("done " + answer);
    }

    private Load open(String[] words) throws Exception {
        var given = new HashMap<String, String>();
        for (int i = 2; i < words.length; i++) given.put(words[i].split("=", 2)[0], words[i].split("=", 2)[1]);
        return opener.open(words[1], new LoadSetup(given));
    }

    @Override
    public void from() {
        mark("from");
    }

    @Override
    public void to(double figure) {
        mark("to " + figure);
    }

    private void mark(String line) {
        answers.println(line);
        try {
            orders.readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
