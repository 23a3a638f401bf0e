package moldau.cli.options;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Failure;

/// Refuses a password among the arguments of this process, which every user of the machine can list.
///
/// Kafka's scripts keep their flags, and so does `--override`, which is one of them.
public final class SecretArguments {
    private static final Set<String> WITH_URL =
            Set.of("--registry", "--schemas-from", "--to", "--issuer", "--proxy");
    private static final Set<String> WITH_SETTING = Set.of("-X", "--set");
    private static final Pattern OPTION = Pattern.compile("(?s)(--[a-z-]+|-X)=?(.*)");
    private static final Pattern URL_WITH_LOGIN = Pattern.compile("(?i)\\b[a-z][a-z0-9]*://[^/?#\\s]*@");
    /// A truststore holds only certificates, so its password protects no secret.
    private static final Pattern SECRET_KEY = Pattern.compile("(?!.*truststore)(.*\\.)?(password|passphrase|secret"
            + "|secret\\.key|secret\\.access\\.key|session\\.token|keystore\\.key|user\\.info|metrics\\.token)");
    private static final Pattern SECRET_IN_JAAS =
            Pattern.compile("(?i)\\b(\\w*password|\\w*secret|user_[^\\s=]+)\\s*=\\s*+(?!\"?\\$\\{)");

    private SecretArguments() {}

    /// @param words all arguments, beginning with the command's name
    /// @throws Failure with a message that does not repeat the secret
    public static void refuse(List<String> words) {
        if (!words.isEmpty() && words.getFirst().matches("(kafka|connect)-[a-z-]+")) return;
        for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
            if (!words.get(i).startsWith("-")) continue;
            Matcher option = OPTION.matcher(words.get(i));
            if (!option.matches()) continue;
            String name = option.group(1);
            boolean takesNext = name.equals(words.get(i)) && i + 1 < words.size();
            String value = takesNext ? words.get(i + 1) : option.group(2);
            if (WITH_URL.contains(name) && URL_WITH_LOGIN.matcher(value).find()) throw ofUrl(name);
            if (WITH_SETTING.contains(name)) refuseSetting(name, value.split("=", 2));
        }
    }

    private static void refuseSetting(String option, String[] pair) {
        // A reference to a config provider only says where the secret is.
        if (pair.length < 2 || pair[1].isBlank() || pair[1].strip().matches("\\$\\{[^}]*}")) return;
        String key = pair[0].strip();
        boolean isSecret = SECRET_KEY.matcher(key).matches() || URL_WITH_LOGIN.matcher(pair[1]).find()
                || key.endsWith("jaas.config") && SECRET_IN_JAAS.matcher(pair[1]).find();
        if (!isSecret) return;
        throw visible(option + " " + key).hint("put it into", option.equals("-X") ? "the file of --command-config"
                : "the properties file, or a node's KAFKA_ variable");
    }

    private static Failure ofUrl(String option) {
        return switch (option) {
            case "--registry", "--schemas-from" -> visible(option).hint("give the URL without it", "and put"
                    + " schema.registry.url and basic.auth.user.info into the file of --command-config");
            case "--to" -> visible(option).hint("put it into", "the file of --store-config");
            default -> visible(option);
        };
    }

    private static Failure visible(String where) {
        return Failure.usage(where + " has a secret, and every user of this machine can read a command's arguments");
    }
}
