package moldau.records.input;

import java.nio.charset.Charset;

/// What the command line says about inputs whose JSON values become records.
///
/// @param arrayField the path of the array that has the records; null if not given, as the other paths are
/// @param allowsMissing whether a record may lack the field for its key or its time
public record JsonOptions(
        String arrayField, String keyField, String timeField, InputTimes times, Charset charset,
        boolean allowsMissing) {}
