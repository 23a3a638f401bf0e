package moldau.cli.sql;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.base.failure.Failure;

/// The release that a script was written for, as `MOLDAU_COMPAT` names it. It decides what a query means that has
/// meant two things.
enum ScriptRelease {
    UP_TO_0_5,
    OF_0_6,
    LATER,
    /// The variable is not set.
    UNNAMED;

    static final String VARIABLE = "MOLDAU_COMPAT";

    private static final Pattern RELEASE = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(\\.\\d+)?(-[\\w.]+)?");

    /// @throws Failure if the variable names no release
    static ScriptRelease of(Map<String, String> environment) {
        String given = environment.getOrDefault(VARIABLE, "").strip();
        if (given.isEmpty()) return UNNAMED;
        Matcher release = RELEASE.matcher(given);
        if (!release.matches()) {
            throw Failure.usage(VARIABLE + " must name a release such as 0.5.0, not '" + Printable.escape(given) + "'");
        }
        int minor = Integer.parseInt(release.group(2));
        if (Integer.parseInt(release.group(1)) > 0 || minor > 6) return LATER;
        return minor == 6 ? OF_0_6 : UP_TO_0_5;
    }
}
