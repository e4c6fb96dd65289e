package io.slipway.membership.epoch;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The small files in which a node keeps what it knows of epochs. */
public interface EpochFiles {
    /** Empty if the file is missing or cannot be read. */
    Optional<String> read(String name);

    /** Returns whether the file is durable. */
    boolean write(String name, String text);

    /** The files of a folder. Failures are logged, because a node learns the same again after its next start. */
    record Folder(Path path) implements EpochFiles {
        private static final Logger LOG = LoggerFactory.getLogger(EpochFiles.class);

        @Override
        public Optional<String> read(String name) {
            Path file = path.resolve(name);
            try {
                return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
            } catch (IOException e) {
                LOG.warn("cannot read {}: {}", file, e.toString());
                return Optional.empty();
            }
        }

        @Override
        public boolean write(String name, String text) {
            try {
                WholeFile.replacePrivate(path.resolve(name), text + "\n");
                return true;
            } catch (IOException e) {
                LOG.warn("cannot write {}: {}", path.resolve(name), e.toString());
                return false;
            }
        }
    }

    /** Files in memory, for simulated nodes. */
    record Memory(Map<String, String> files) implements EpochFiles {
        @Override
        public Optional<String> read(String name) {
            return Optional.ofNullable(files.get(name));
        }

        @Override
        public boolean write(String name, String text) {
            files.put(name, text);
            return true;
        }
    }
}
