package io.slipway.dns.copy;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonPart;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The difference between two zones for agents, in the network and on disk: compressed lines of JSON, so that neither
 * side needs a tree of the whole zone.
 *
 * @param zone with the difference applied
 */
record ZonePage(String version, Zone zone) {
    private record Head(String version, boolean reset, List<String> remove) {}

    static byte[] write(Optional<Zone> known, Zone present, String version) {
        List<String> removed = new ArrayList<>();
        List<Entry> changed = new ArrayList<>();
        known.orElse(Zone.EMPTY).entries().changesTo(present.entries(), (key, before, after) -> {
            if (after == null) {
                removed.add(key);
            } else {
                changed.add(after);
            }
        });
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new BufferedOutputStream(new GZIPOutputStream(bytes))) {
            out.write(Json.bytes(JsonCodec.PLAIN.tree(new Head(version, known.isEmpty(), removed))));
            for (Entry entry : changed) {
                out.write('\n');
                out.write(Json.bytes(EntryJson.write(entry)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static ZonePage read(Zone known, byte[] page) {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(new ByteArrayInputStream(page)), StandardCharsets.UTF_8))) {
            Head head = JsonCodec.PLAIN.read(Json.parse(Objects.requireNonNullElse(lines.readLine(), "")), Head.class);
            Zone zone = head.reset() ? Zone.EMPTY : known;
            for (String key : head.remove()) {
                zone = zone.without(key);
            }
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                zone = EntryJson.read(JsonPart.root(Json.parse(line)))
                        .map(zone::with)
                        .orElse(zone);
            }
            return new ZonePage(head.version(), zone);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
