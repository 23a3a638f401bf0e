package moldau.streams.processor;

import java.io.IOException;

/// Called before a store's offsets are written down, so that a store with files of its own can
/// bring them up to date.
public interface CommitCallback {
    void onCommit() throws IOException;
}
