package moldau.wire.acl;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A principal as text: a type, a colon and a name, as in `User:alice`. The name may have colons of its own.
public record PrincipalName(String type, String name) {
    public static final String USER = "User";
    public static final String GROUP = "Group";

    /// In an X.500 name, a comma is either escaped or followed by an attribute and `=`, so this does not match there.
    private static final Pattern NEXT_PRINCIPAL =
            Pattern.compile("(?<!\\\\)[,;]\\s*(" + USER + "|" + GROUP + "):", Pattern.CASE_INSENSITIVE);

    /// Returns null unless the text begins with a type.
    public static PrincipalName parse(String text) {
        int colon = text.indexOf(':');
        return colon < 1 ? null : new PrincipalName(text.substring(0, colon), text.substring(colon + 1));
    }

    /// Parses user input, in which a name without a type means `User:name`.
    public static PrincipalName typed(String text) {
        return parse(text) instanceof PrincipalName whole ? whole : new PrincipalName(USER, text);
    }

    /// Whether a search for `typed` should find a principal. The user's name may have a colon.
    public static boolean isMeant(String principal, String typed) {
        return principal.equals(typed) || principal.equals(USER + ":" + typed);
    }

    /// Says why no client has this principal unless a plug-in gives it a meaning, and what to write instead.
    public Optional<String> flaw() {
        if (name.isBlank()) return Optional.of("'" + this + "' has no name");
        for (String known : List.of(USER, GROUP)) {
            if (type.equals(known)) return flawOfName();
            if (type.strip().equalsIgnoreCase(known)) {
                return Optional.of("the type of '" + this + "' is misspelled: write " + known + ":" + name);
            }
        }
        return Optional.of("'" + type + "' is not a type of principal: for a user whose name has a colon, write "
                + USER + ":" + this);
    }

    private Optional<String> flawOfName() {
        if (name.length() > 1 && name.endsWith("*")) {
            return Optional.of("'" + this + "' is not a pattern: only " + type + ":* stands for several names");
        }
        if (Character.isWhitespace(name.charAt(0))) return Optional.of("'" + this + "' has a space after its colon");
        if (NEXT_PRINCIPAL.matcher(name).find()) {
            return Optional.of("'" + this + "' is read as one name: an ACL has one principal, and super.users"
                    + " separates principals with semicolons");
        }
        // An X.500 name escapes a final space that belongs to it.
        if (Character.isWhitespace(name.charAt(name.length() - 1)) && !name.endsWith("\\ ")) {
            return Optional.of("'" + this + "' ends with a space");
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return type + ":" + name;
    }
}
