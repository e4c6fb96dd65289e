package io.slipway.access.audit;

import io.slipway.json.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A bounded number of lines, compressed in blocks. Masters deliver theirs late at times, so blocks can overlap in time.
 * Immutable.
 *
 * @param full in the order of their newest lines
 * @param open the lines that do not fill a block yet
 */
record AuditBlocks(List<Block> full, List<String> open) {
    static final AuditBlocks EMPTY = new AuditBlocks(List.of(), List.of());
    static final int BLOCK_CHARS = 256 << 10;

    record Block(Instant oldest, Instant newest, byte[] gzip) {
        static Block of(List<String> lines) {
            List<Instant> times = parse(lines.stream()).map(AuditLine::time).toList();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(bytes)) {
                out.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new Block(Collections.min(times), Collections.max(times), bytes.toByteArray());
        }

        Stream<AuditLine> lines() {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
                return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Stream<AuditLine> parse(Stream<String> lines) {
        return lines.map(line -> AuditLine.of(Json.parse(line)));
    }

    /** Adds lines, and drops the oldest blocks beyond {@code blocksMax}. */
    AuditBlocks with(List<String> lines, int blocksMax) {
        List<Block> blocks = new ArrayList<>(full);
        List<String> rest = new ArrayList<>(open);
        int chars = open.stream().mapToInt(String::length).sum();
        for (String line : lines) {
            rest.add(line);
            chars += line.length();
            if (chars >= BLOCK_CHARS) {
                blocks.add(Block.of(rest));
                rest.clear();
                chars = 0;
            }
        }
        blocks.sort(Comparator.comparing(Block::newest));
        return new AuditBlocks(
                List.copyOf(blocks.subList(Math.max(0, blocks.size() - blocksMax), blocks.size())), List.copyOf(rest));
    }

    /** Unpacks only the blocks that can have one of the wanted lines. */
    List<AuditLine> find(AuditQuery query) {
        List<AuditLine> found =
                AuditQuery.newest(parse(open.stream()).filter(query::matches).toList(), query.last());
        for (int i = full.size() - 1; i >= 0; i--) {
            Block block = full.get(i);
            Instant from = found.size() == query.last() ? found.get(0).time() : query.since();
            if (!block.newest().isBefore(from) && block.oldest().isBefore(query.until())) {
                found = AuditQuery.newest(
                        Stream.concat(found.stream(), block.lines().filter(query::matches))
                                .toList(),
                        query.last());
            }
        }
        return found;
    }
}
