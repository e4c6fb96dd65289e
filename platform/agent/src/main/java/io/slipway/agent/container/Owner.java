package io.slipway.agent.container;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** The user and group that a task runs as, and that must own its folders. The methods block. */
public record Owner(int uid, int gid) {
    /**
     * Makes this the owner of the folder and everything in it. Symbolic links are not followed, and files
     * with several hard links are skipped, because they may be shared with a cache. The folder itself is last, so that
     * the user cannot replace files in it before all is done.
     */
    public void give(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult postVisitDirectory(Path path, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                return own(path);
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
                Object names = Files.getAttribute(path, "unix:nlink", LinkOption.NOFOLLOW_LINKS);
                return attributes.isRegularFile() && Integer.valueOf(1).equals(names)
                        ? own(path)
                        : FileVisitResult.CONTINUE;
            }

            private FileVisitResult own(Path path) throws IOException {
                Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
                Files.setAttribute(path, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** The same unless this owns the folder already: then it also owns the content, which may be large. */
    public void giveUnlessOwned(Path folder) throws IOException {
        if (!Integer.valueOf(uid).equals(Files.getAttribute(folder, "unix:uid"))) {
            give(folder);
        }
    }
}
