package io.slipway.scheduler.journal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupJson;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.scheduler.deployment.Answered;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes a snapshot of the whole durable state. */
public final class SnapshotCodec {
    private SnapshotCodec() {}

    /**
     * The oldest tree, the changes since, the earlier versions of every app, and everything else as the records that
     * create it.
     *
     * @param base the oldest stored tree
     * @param changes the changes from it to the current one, oldest first
     * @param versions all stored versions of every app, oldest first for each app
     * @param answered the stored results of the last requests that may be repeated, oldest first
     * @param rest instances, deployments and so on
     */
    public record State(
            Group base,
            List<Entry.TreeChanged> changes,
            List<RunSpec> versions,
            List<Answered> answered,
            List<Entry> rest) {
        /** Copies the lists. */
        public State {
            changes = List.copyOf(changes);
            versions = List.copyOf(versions);
            answered = List.copyOf(answered);
            rest = List.copyOf(rest);
        }
    }

    /** Encodes a state. It writes one element at a time, so that the state is never in memory as a JSON tree too. */
    public static byte[] encode(State state) {
        ChunkedOutputStream bytes = new ChunkedOutputStream();
        try (JsonGenerator out = Json.generator(bytes)) {
            out.writeStartObject();
            out.writeStringField("type", "scheduler");
            boolean pods = EntryCodec.hasPods(state.versions())
                    || !state.base().allPods().isEmpty();
            out.writeNumberField("v", EntryCodec.version(pods));
            out.writeFieldName("base");
            out.writeTree(GroupJson.write(state.base()));
            write(out, "changes", state.changes());
            out.writeArrayFieldStart("versions");
            for (RunSpec version : state.versions()) {
                out.writeTree(RunSpecJson.stored(version));
            }
            out.writeEndArray();
            out.writeArrayFieldStart("answered");
            for (Answered answered : state.answered()) {
                out.writeTree(EntryCodec.JSON.tree(answered));
            }
            out.writeEndArray();
            write(out, "rest", state.rest());
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("journal: cannot write the state as JSON", e);
        }
        return bytes.toByteArray();
    }

    private static void write(JsonGenerator out, String name, List<? extends Entry> entries) throws IOException {
        out.writeArrayFieldStart(name);
        for (Entry entry : entries) {
            EntryCodec.write(out, entry);
        }
        out.writeEndArray();
    }

    /**
     * Decodes the result of {@link #encode}.
     *
     * @throws IllegalArgumentException when the data is damaged or has a newer format
     */
    public static State decode(byte[] bytes) {
        try (JsonParser in = Json.parser(bytes)) {
            return new Reading(in).state();
        } catch (IOException e) {
            throw new IllegalArgumentException("journal: a snapshot is not valid JSON; the log is damaged", e);
        }
    }

    /** Reads one element at a time; the version comes before the elements that depend on it. */
    private static final class Reading {
        private final JsonParser in;
        private final List<Entry.TreeChanged> changes = new ArrayList<>();
        private final List<RunSpec> versions = new ArrayList<>();
        private final List<Answered> answered = new ArrayList<>();
        private final List<Entry> rest = new ArrayList<>();
        private @Nullable Group base;
        private int version;

        Reading(JsonParser in) {
            this.in = in;
        }

        State state() throws IOException {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("journal: a snapshot is not a JSON object; the log is damaged");
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                take(name);
            }
            check();
            Group known = base;
            if (known == null) {
                throw new IllegalArgumentException("journal: a snapshot has no 'base'; the log is damaged");
            }
            return new State(known, changes, versions, answered, rest);
        }

        private void take(String name) throws IOException {
            switch (name) {
                case "v" -> version = in.getIntValue();
                case "base" -> {
                    check();
                    base = GroupJson.read(in.<JsonNode>readValueAsTree());
                }
                case "changes" -> each(entry -> changes.add((Entry.TreeChanged) entry));
                case "versions" -> {
                    check();
                    while (in.nextToken() != JsonToken.END_ARRAY) {
                        versions.add(RunSpecJson.read(in.<JsonNode>readValueAsTree()));
                    }
                }
                case "answered" -> {
                    check();
                    while (in.nextToken() != JsonToken.END_ARRAY) {
                        answered.add(EntryCodec.JSON.read(in.<JsonNode>readValueAsTree(), Answered.class));
                    }
                }
                case "rest" -> each(rest::add);
                default -> in.skipChildren();
            }
        }

        private void each(Consumer<Entry> action) throws IOException {
            check();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                action.accept(EntryCodec.read(in));
            }
        }

        private void check() {
            EntryCodec.CODEC.checkVersion(version);
        }
    }
}
