package moldau.streams.engine.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import moldau.base.os.FileTree;

/// Deletes directories so that a crash leaves no part of one under its name.
public final class Trees {
    /// The name suffix of a directory that is being deleted.
    public static final String GOING = ".deleted";

    private Trees() {}

    /// Deletes a directory atomically, by renaming it first. After a crash, a partly deleted store would look complete.
    public static void deleteAtOnce(Path tree) throws IOException {
        deleteAtOnce(tree, tree.resolveSibling(tree.getFileName() + GOING));
    }

    /// @param going the temporary name of the directory during the deletion
    public static void deleteAtOnce(Path tree, Path going) throws IOException {
        FileTree.delete(going);
        if (!Files.exists(tree)) return;
        Files.move(tree, going, StandardCopyOption.ATOMIC_MOVE);
        FileTree.delete(going);
    }
}
