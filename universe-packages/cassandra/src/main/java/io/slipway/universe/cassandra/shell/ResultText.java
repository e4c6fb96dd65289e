package io.slipway.universe.cassandra.shell;

import com.datastax.driver.core.ColumnDefinitions;
import com.datastax.driver.core.DataType;
import com.datastax.driver.core.ResultSet;
import com.datastax.driver.core.Row;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Prints the result of a statement as a table. It holds one page at a time, since it shares the node's heap. */
final class ResultText {
    private static final String SCHEMA = "create_statement";
    private static final int PADDED_MAX = 80;

    private ResultText() {}

    static void print(ResultSet result, PrintStream out) {
        List<String> names = result.getColumnDefinitions().asList().stream()
                .map(ColumnDefinitions.Definition::getName)
                .toList();
        if (names.equals(List.of("keyspace_name", "type", "name", SCHEMA))) {
            result.forEach(row -> out.println(row.getString(SCHEMA) + "\n"));
        } else if (names.equals(List.of("[json]"))) {
            while (!result.isExhausted() && !out.checkError()) {
                out.println(result.one().getString(0));
            }
        } else if (!names.isEmpty()) {
            table(names, result, out);
        }
    }

    private static void table(List<String> names, ResultSet result, PrintStream out) {
        int[] widths = names.stream().mapToInt(String::length).toArray();
        long count = 0;
        do {
            List<Row> page = new ArrayList<>();
            for (int left = result.isExhausted() ? 0 : result.getAvailableWithoutFetching(); left > 0; left--) {
                Row row = result.one();
                page.add(row);
                Arrays.setAll(
                        widths,
                        i -> Math.max(
                                widths[i], Math.min(PADDED_MAX, cell(row, i).length())));
            }
            if (count == 0) {
                out.println(line(names::get, widths));
                out.println(IntStream.of(widths).mapToObj("-"::repeat).collect(Collectors.joining("-+-")));
            }
            page.forEach(row -> out.println(line(i -> cell(row, i), widths)));
            count += page.size();
        } while (!out.checkError() && !result.isExhausted());
        out.println("(" + count + (count == 1 ? " row)" : " rows)"));
    }

    private static String line(IntFunction<String> cells, int[] widths) {
        return IntStream.range(0, widths.length)
                .mapToObj(i -> {
                    String cell = cells.apply(i);
                    return cell + " ".repeat(i == widths.length - 1 ? 0 : Math.max(0, widths[i] - cell.length()));
                })
                .collect(Collectors.joining(" | "));
    }

    private static String cell(Row row, int column) {
        if (row.isNull(column)) {
            return "null";
        }
        Object value = row.getObject(column);
        String text = value instanceof String plain
                ? plain
                : literal(value, row.getColumnDefinitions().getType(column));
        return text.replace("\n", "\\n").replace("\t", "\\t").replaceAll("\\p{Cntrl}", "?");
    }

    private static String literal(@Nullable Object value, DataType type) {
        List<DataType> inner = type.getTypeArguments();
        if (value instanceof String text) {
            return "'" + text.replace("'", "''") + "'";
        } else if (value instanceof Date time) {
            return time.toInstant().toString();
        } else if (value instanceof Long nanos && type.getName() == DataType.Name.TIME) {
            return LocalTime.ofNanoOfDay(nanos).toString();
        } else if (value instanceof InetAddress address) {
            return address.getHostAddress();
        } else if (value instanceof ByteBuffer bytes) {
            return bytes(bytes.duplicate(), type);
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry ->
                            literal(entry.getKey(), inner.get(0)) + ": " + literal(entry.getValue(), inner.get(1)))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> items) {
            String all = items.stream().map(item -> literal(item, inner.get(0))).collect(Collectors.joining(", "));
            return items instanceof Set ? "{" + all + "}" : "[" + all + "]";
        }
        return String.valueOf(value);
    }

    /** This driver is older than vectors. */
    private static String bytes(ByteBuffer bytes, DataType type) {
        if (type.toString().matches("'?[\\w.]+VectorType\\([\\w.]+FloatType.*")) {
            float[] numbers = new float[bytes.remaining() / Float.BYTES];
            bytes.asFloatBuffer().get(numbers);
            return Arrays.toString(numbers);
        }
        byte[] all = new byte[bytes.remaining()];
        bytes.get(all);
        return "0x" + HexFormat.of().formatHex(all);
    }
}
