package moldau.records.csv;

/// Which of texts, numbers and booleans a column of an export has. Only quotes tell these apart, so an export and its
/// import have to agree on when a column mixes them.
final class ScalarKinds {
    private boolean hasTexts;
    private boolean hasNumbers;
    private boolean hasBooleans;

    void see(Object cell) {
        if (cell instanceof String) hasTexts = true;
        else if (cell instanceof Number || cell instanceof CsvLine.Spelled) hasNumbers = true;
        else if (cell instanceof Boolean) hasBooleans = true;
    }

    boolean areMixed() {
        return hasTexts ? hasNumbers || hasBooleans : hasNumbers && hasBooleans;
    }

    boolean hasNumbersAndNoTexts() {
        return hasNumbers && !hasTexts;
    }
}
