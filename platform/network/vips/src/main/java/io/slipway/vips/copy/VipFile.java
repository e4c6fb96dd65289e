package io.slipway.vips.copy;

import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.json.JsonPart;
import io.slipway.runtime.files.WholeFile;
import io.slipway.vips.table.VipJson;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last table of a node, for its next start: there may be no leader then. Losing it does no harm. */
public record VipFile(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(VipFile.class);

    /** Empty if there is none that can be read. */
    public Optional<VipTable> read() {
        try {
            return Files.exists(file)
                    ? Optional.of(VipJson.apply(VipTable.EMPTY, JsonPart.root(Json.parse(Files.readAllBytes(file)))))
                    : Optional.empty();
        } catch (IOException | JsonException e) {
            LOG.warn("cannot read {}: {}; virtual IPs come from the leader", file, e.getMessage());
            return Optional.empty();
        }
    }

    /** A cluster without virtual IPs has no file. */
    public void write(VipTable table) {
        try {
            if (table.vips().isEmpty()) {
                Files.deleteIfExists(file);
            } else {
                WholeFile.write(file, out -> out.write(Json.bytes(VipJson.changes(VipTable.EMPTY, table))));
            }
        } catch (IOException e) {
            LOG.warn("cannot save the virtual IPs in {}: {}", file, e.toString());
        }
    }
}
