package io.slipway.pipeline.timeseries.query.promql;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.query.aggregation.QueryJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One query of {@code prometheus.ReadRequest}. Both times are inclusive.
 *
 * @param matchers with the names of labels as the client has sent them
 */
record RemoteReadQuery(long startMs, long endMs, List<Matcher> matchers) {
    private static final List<String> OPERATORS = List.of("=", "!=", "=~", "!~");
    private static final int SAMPLES = 0;

    /**
     * @throws IOException if the message is malformed
     * @throws IllegalArgumentException if it asks for something that is not supported
     */
    static List<RemoteReadQuery> parse(byte[] message) throws IOException {
        List<RemoteReadQuery> queries = new ArrayList<>();
        Set<Integer> accepted = new HashSet<>();
        CodedInputStream in = CodedInputStream.newInstance(message);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field == 1) {
                queries.add(query(in.readBytes().newCodedInput()));
            } else if (field == 2 && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
                accepted.add(in.readEnum());
            } else if (field == 2) {
                in.readBytes().forEach(type -> accepted.add((int) type));
            } else {
                in.skipField(tag);
            }
        }
        if (!accepted.isEmpty() && !accepted.contains(SAMPLES)) {
            throw new IllegalArgumentException("streamed chunks are not supported; accept the response type SAMPLES");
        }
        return queries;
    }

    private static RemoteReadQuery query(CodedInputStream in) throws IOException {
        long startMs = 0;
        long endMs = 0;
        List<Matcher> matchers = new ArrayList<>();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> startMs = in.readInt64();
                case 2 -> endMs = in.readInt64();
                case 3 -> matchers.add(matcher(in.readBytes().newCodedInput()));
                default -> in.skipField(tag);
            }
        }
        return new RemoteReadQuery(Math.max(QueryJson.FIRST_MS, startMs), Math.min(QueryJson.LAST_MS, endMs), matchers);
    }

    private static Matcher matcher(CodedInputStream in) throws IOException {
        int type = 0;
        String name = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> type = in.readEnum();
                case 2 -> name = in.readStringRequireUtf8();
                case 3 -> value = in.readStringRequireUtf8();
                default -> in.skipField(tag);
            }
        }
        if (type < 0 || type >= OPERATORS.size()) {
            throw new IllegalArgumentException(
                    "the matcher of label " + name + " has type " + type + ", expected 0 to 3");
        }
        return Matcher.of(name, OPERATORS.get(type), value);
    }

    /** Whether the labels match, apart from the name of the metric. */
    boolean matches(Map<String, String> labels) {
        return matchers.stream()
                .allMatch(one ->
                        one.label().equals(WriteMessage.NAME) || one.matches(labels.getOrDefault(one.label(), "")));
    }

    boolean matchesMetric(String stored, String shown) {
        return matchers.stream().allMatch(one -> one.matchesMetric(stored, shown));
    }

    /** Whether it asks for exactly this metric. */
    boolean names(String metric) {
        return matchers.contains(Matcher.of(WriteMessage.NAME, "=", metric));
    }
}
