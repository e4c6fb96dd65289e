package io.slipway.universe.cassandra.backup;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the files of a service encrypted below {@code SERVICE/_encrypted}, and also reads those beside that folder,
 * which were written without a key. One thread uses it, for one operation.
 */
public final class EncryptedStore implements BackupStore {
    private static final String FOLDER = "/_encrypted/";

    private final BackupStore store;
    private final Keys keys;
    private final Path scratch;

    /** The encrypted files of each folder that was read from. */
    private final Map<String, Set<String>> listed = new HashMap<>();

    /**
     * @param own the key of this service; empty to write without encryption
     * @param source the key for the backups of other services
     */
    public record Keys(String appId, String own, String source) {
        String of(String file) {
            return file.startsWith(Archive.nameOf(appId) + "/") ? own : source;
        }

        @Override
        public String toString() {
            return "the keys of " + appId;
        }
    }

    /** @param scratch a file on the node's disk, which has each data file in turn while it is encrypted */
    public EncryptedStore(BackupStore store, Keys keys, Path scratch) {
        this.store = store;
        this.keys = keys;
        this.scratch = scratch;
    }

    private static String encrypted(String key) {
        return key.replaceFirst("/", FOLDER);
    }

    private Map<String, Long> listEncrypted(String prefix) {
        return store.list(encrypted(prefix)).entrySet().stream()
                .collect(Collectors.toMap(one -> one.getKey().replaceFirst(FOLDER, "/"), Map.Entry::getValue));
    }

    private boolean isEncrypted(String key) {
        return listed.computeIfAbsent(
                        key.substring(0, key.lastIndexOf('/') + 1),
                        folder -> listEncrypted(folder).keySet())
                .contains(key);
    }

    @Override
    public Map<String, Long> list(String prefix) {
        Map<String, Long> all = new TreeMap<>(store.list(prefix));
        all.putAll(listEncrypted(prefix));
        return all;
    }

    @Override
    public Set<String> reusable(String prefix) {
        return (keys.of(prefix).isEmpty() ? store.list(prefix) : listEncrypted(prefix)).keySet();
    }

    @Override
    public void put(String key, Path file) {
        listed.clear();
        if (keys.of(key).isEmpty()) {
            store.put(key, file);
            return;
        }
        withScratch(key, () -> {
            try (InputStream in = Files.newInputStream(file);
                    OutputStream out = Files.newOutputStream(scratch)) {
                FileCipher.encrypt(keys.of(key), key, in, out);
            }
            store.put(encrypted(key), scratch);
        });
    }

    @Override
    public void put(String key, byte[] content) {
        listed.clear();
        if (keys.of(key).isEmpty()) {
            store.put(key, content);
            store.delete(encrypted(key));
        } else {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            run(key, () -> FileCipher.encrypt(keys.of(key), key, new ByteArrayInputStream(content), out));
            store.put(encrypted(key), out.toByteArray());
            store.delete(key);
        }
    }

    @Override
    public byte[] get(String key) {
        if (!isEncrypted(key)) {
            return store.get(key);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        run(key, () -> FileCipher.decrypt(keys.of(key), key, new ByteArrayInputStream(store.get(encrypted(key))), out));
        return out.toByteArray();
    }

    @Override
    public void fetch(String key, Path target) {
        if (!isEncrypted(key)) {
            store.fetch(key, target);
            return;
        }
        withScratch(key, () -> {
            store.fetch(encrypted(key), scratch);
            try (InputStream in = Files.newInputStream(scratch);
                    OutputStream out = Files.newOutputStream(target)) {
                FileCipher.decrypt(keys.of(key), key, in, out);
            }
        });
    }

    @Override
    public void delete(String key) {
        listed.clear();
        store.delete(key);
        store.delete(encrypted(key));
    }

    @Override
    public void close() {
        store.close();
    }

    private interface Work {
        void run() throws IOException, GeneralSecurityException;
    }

    private void withScratch(String key, Work work) {
        run(key, () -> {
            Files.createDirectories(scratch.resolveSibling(""));
            Files.deleteIfExists(scratch);
            try {
                work.run();
            } finally {
                Files.deleteIfExists(scratch);
            }
        });
    }

    private void run(String key, Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw new StoreException("cannot encrypt or decrypt " + key + " on this node's disk: " + e, e);
        } catch (GeneralSecurityException e) {
            String secret = keys.appId().substring(1)
                    + (key.startsWith(Archive.nameOf(keys.appId()) + "/") ? "/backup-key" : "/source-backup-key");
            throw new StoreException(
                    "the file " + encrypted(key) + " is damaged, or the secret " + secret + " is not the backup-key"
                            + " of the service that wrote it",
                    e);
        }
    }
}
