package io.slipway.agent.container;

import io.slipway.mesosapi.SubordinateIds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user and group that a task runs as, and that must own its folders. The methods block. */
public record Owner(int uid, int gid) {
    private static final Logger LOG = LoggerFactory.getLogger(Owner.class);

    /**
     * Makes this the owner of the folder and everything in it. Symbolic links are not followed, even if a task replaces
     * a folder by one at the same time. Files with a hard link elsewhere are skipped, because they may be shared with a
     * cache. So are those that a team has already, also by its {@link SubordinateIds}. The folder itself is last,
     * so that the user cannot replace files in it before all is done.
     */
    public void give(Path folder) throws IOException {
        UserPrincipalLookupService accounts = folder.getFileSystem().getUserPrincipalLookupService();
        Change change = new Change(
                accounts.lookupPrincipalByName(String.valueOf(uid)),
                accounts.lookupPrincipalByGroupName(String.valueOf(gid)),
                SharedFiles.in(folder).keySet(),
                this);
        try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
            change.applyBelow(content);
        }
        change.apply(Files.getFileAttributeView(folder, PosixFileAttributeView.class));
    }

    /** The same unless this owns the folder already: then it also owns the content, which may be large. */
    public void giveUnlessOwned(Path folder) throws IOException {
        if (!owns(folder.toRealPath())) {
            give(folder);
        }
    }

    /** The same unless this owns all of it already. */
    public void giveUnlessAllOwned(Path folder) throws IOException {
        try (Stream<Path> paths =
                Files.find(folder, Integer.MAX_VALUE, (path, file) -> file.isDirectory() || file.isRegularFile())) {
            if (paths.allMatch(this::owns)) {
                return;
            }
        } catch (UncheckedIOException e) {
            LOG.debug("another task of the pod is changing {}", folder, e);
        }
        give(folder);
    }

    private boolean owns(Path path) {
        try {
            return isOwn(Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS), uid);
        } catch (IOException e) {
            return false;
        }
    }

    /** The layers of images must keep their owners, and a change to the same owner would clear their setuid bits. */
    private boolean keeps(Path path) throws IOException {
        if (SubordinateIds.of(uid).isEmpty()) {
            return false;
        }
        Map<String, Object> ids = Files.readAttributes(path, "unix:uid,gid", LinkOption.NOFOLLOW_LINKS);
        return isOwn(ids.get("uid"), uid) && isOwn(ids.get("gid"), gid);
    }

    private boolean isOwn(@Nullable Object found, int own) {
        return found instanceof Integer id
                && (id == own
                        || SubordinateIds.of(uid)
                                .filter(ids -> ids.overlaps(Integer.toUnsignedLong(id), 1))
                                .isPresent());
    }

    /** @param skipped keys of files */
    private record Change(UserPrincipal user, GroupPrincipal group, Set<Object> skipped, Owner owner) {
        void applyBelow(DirectoryStream<Path> folder) throws IOException {
            for (Path path : folder) {
                try {
                    applyTo(folder, path);
                } catch (NoSuchFileException e) {
                    LOG.debug("another task of the pod has deleted {}", path);
                }
            }
        }

        private void applyTo(DirectoryStream<Path> folder, Path path) throws IOException {
            PosixFileAttributeView view = folder instanceof SecureDirectoryStream<Path> secure
                    ? secure.getFileAttributeView(
                            path.getFileName(), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    : Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            PosixFileAttributes found = view.readAttributes();
            if (found.isDirectory()) {
                try (DirectoryStream<Path> below = folder instanceof SecureDirectoryStream<Path> secure
                        ? secure.newDirectoryStream(path.getFileName(), LinkOption.NOFOLLOW_LINKS)
                        : Files.newDirectoryStream(path)) {
                    applyBelow(below);
                }
            }
            if ((found.isDirectory() || (found.isRegularFile() && !skipped.contains(found.fileKey())))
                    && !owner.keeps(path)) {
                apply(view);
            }
        }

        void apply(PosixFileAttributeView view) throws IOException {
            view.setGroup(group);
            view.setOwner(user);
        }
    }
}
