package moldau.sql;

import java.util.function.Function;
import moldau.records.value.ReadAs;

/// How the user wants records to be read.
///
/// @param keyAs by topic; gives null if nothing is chosen, and so does `valueAs`
/// @param skipsUndecodable whether a record is left out if the query needs a part of it that cannot be decoded
public record ReadOptions(Function<String, ReadAs> keyAs, Function<String, ReadAs> valueAs, boolean skipsUndecodable) {
    public static final String SKIP = "--skip-undecodable";
}
