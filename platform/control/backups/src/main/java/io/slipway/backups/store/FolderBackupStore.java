package io.slipway.backups.store;

import io.slipway.backups.file.BackupException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A folder of this machine. The first write creates it. */
record FolderBackupStore(Path folder) implements BackupStore {
    @Override
    public Map<String, Long> list() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile)
                    .collect(Collectors.toMap(
                            file -> file.getFileName().toString(),
                            file -> file.toFile().length()));
        } catch (NoSuchFileException e) {
            return Map.of();
        } catch (IOException e) {
            throw new BackupException("cannot list the folder " + folder, e);
        }
    }

    @Override
    public void put(String name, byte[] content) {
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            WholeFile.replace(folder.resolve(name), WholeFile.PRIVATE, out -> out.write(content));
        } catch (IOException e) {
            throw new BackupException("cannot write to the folder " + folder, e);
        }
    }

    @Override
    public byte[] get(String name) {
        try {
            return Files.readAllBytes(folder.resolve(name));
        } catch (IOException e) {
            throw new BackupException("cannot read " + folder.resolve(name), e);
        }
    }

    @Override
    public void delete(String name) {
        try {
            Files.deleteIfExists(folder.resolve(name));
        } catch (IOException e) {
            throw new BackupException("cannot delete " + folder.resolve(name), e);
        }
    }
}
