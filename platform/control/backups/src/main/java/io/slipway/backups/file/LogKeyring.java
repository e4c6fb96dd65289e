package io.slipway.backups.file;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of the replicated log, as a file has them: one a line, the newest last. Earlier ones stay, because they open
 * earlier backups. Immutable.
 */
public final class LogKeyring {
    /** No key. */
    public static final LogKeyring NONE = new LogKeyring(Map.of());

    private static final String PREFIX = "slipway-log-key-";
    private static final Pattern LINE = Pattern.compile(PREFIX + "([0-9a-f]{12})-([0-9a-f]{64})");
    private static final int KEY_BYTES = 32;
    private static final int FILE_BYTES_MAX = 1 << 20;

    /** In hexadecimal digits by id, in the order of the file. */
    private final Map<String, String> secrets;

    private LogKeyring(Map<String, String> secrets) {
        this.secrets = secrets;
    }

    /**
     * @param name where the text is from, for messages
     * @throws BackupException if a line is no key, or one that was copied wrongly
     */
    public static LogKeyring parse(String text, String name) {
        Map<String, String> secrets = new LinkedHashMap<>();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher key = LINE.matcher(lines.get(i));
            if (key.matches() && id(key.group(2)).equals(key.group(1))) {
                secrets.put(key.group(1), key.group(2));
            } else if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                throw new BackupException("line " + (i + 1) + " of " + name + " is no key of the log, or has a wrong"
                        + " character; expected " + PREFIX + "..., as 'slipway master encrypt --add-key' writes it");
            }
        }
        return new LogKeyring(secrets);
    }

    /** As {@link #parse}; a file that does not exist has none. */
    public static LogKeyring read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return parse(new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.US_ASCII), file.toString());
        } catch (NoSuchFileException e) {
            return NONE;
        } catch (IOException e) {
            throw new BackupException("cannot read the key file " + file, e);
        }
    }

    private static String id(String secret) {
        return Sha256.of(PREFIX + secret).substring(0, 12);
    }

    /** These and a new one. */
    public LogKeyring withNew(Ids random) {
        String secret = random.hex(KEY_BYTES);
        return plus(new LogKeyring(Map.of(id(secret), secret)));
    }

    /** These, followed by the {@code newer} ones. */
    public LogKeyring plus(LogKeyring newer) {
        Map<String, String> all = new LinkedHashMap<>(secrets);
        all.keySet().removeAll(newer.secrets.keySet());
        all.putAll(newer.secrets);
        return new LogKeyring(all);
    }

    /** The newest last. */
    public List<String> ids() {
        return List.copyOf(secrets.keySet());
    }

    /** The id of the last key. */
    public Optional<String> newest() {
        return ids().stream().reduce((earlier, later) -> later);
    }

    /** Whether there is no key. */
    public boolean isEmpty() {
        return secrets.isEmpty();
    }

    Optional<byte[]> secret(String id) {
        return Optional.ofNullable(secrets.get(id)).map(HexFormat.of()::parseHex);
    }

    /** The content of their file. */
    public String text() {
        StringBuilder text = new StringBuilder();
        secrets.forEach((id, secret) -> text.append(PREFIX + id + "-" + secret + "\n"));
        return text.toString();
    }

    /** Replaces a file, which keeps its owner; only that one can read it. */
    public void write(Path file) {
        try {
            Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
            Optional<UserPrincipal> owner = Files.exists(file) ? Optional.of(Files.getOwner(file)) : Optional.empty();
            WholeFile.replacePrivate(target, text());
            if (owner.isPresent()) {
                Files.setOwner(target, owner.get());
            }
        } catch (IOException e) {
            throw new BackupException("cannot write the key file " + file, e);
        }
    }
}
