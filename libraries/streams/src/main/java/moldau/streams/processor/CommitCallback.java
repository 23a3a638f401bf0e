package moldau.streams.processor;

import java.io.IOException;

/// Is called before a store's offsets are saved, so that a store with its own files can flush them.
public interface CommitCallback {
    void onCommit() throws IOException;
}
