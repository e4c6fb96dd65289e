package io.slipway.pipeline.timeseries.ingest.files.formats;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads comma separated values as in RFC 4180: fields can be quoted, with doubled quotes, and can span lines. An
 * unclosed quote only invalidates its own line, not the rest of the file. The input is UTF-8.
 */
public final class CsvReader implements Closeable {
    /** A quoted field that spans more lines is considered an unclosed quote. */
    private static final int MAX_LINES = 50;

    /** A record with its fields, or the problem. */
    public record CsvRecord(
            long number,
            byte[] bytes,
            List<String> fields,
            @Nullable String problem) {}

    private final LineReader lines;
    private final char separator;
    private final boolean exact;
    private boolean openEnded;

    /**
     * @param separator the character between fields
     * @param exact whether quoted fields keep their line ends, and fields without quotes lose spaces around them
     */
    public CsvReader(LineReader lines, char separator, boolean exact) {
        this.lines = lines;
        this.separator = separator;
        this.exact = exact;
    }

    /** Returns the fields of a line; empty if it is not a complete record. */
    public static List<String> split(LineReader.Line line, char separator) {
        var fields = new Fields(separator, false);
        return fields.add(line) == null && !fields.insideQuotes ? fields.done() : List.of();
    }

    /** Whether the input ended within the last line of the last record, so that the record may not be complete. */
    public boolean isOpenEnded() {
        return openEnded;
    }

    /** The next record, or null at the end. */
    public @Nullable CsvRecord next() throws IOException {
        LineReader.Line first = lines.next();
        if (first == null) {
            return null;
        }
        var taken = new ArrayList<LineReader.Line>();
        var fields = new Fields(separator, exact);
        for (LineReader.Line line = first; line != null; line = lines.nextIncludingBlank()) {
            taken.add(line);
            String problem = fields.add(line);
            if (problem != null) {
                return unusable(taken, problem);
            }
            if (!fields.insideQuotes) {
                openEnded = line.end().isEmpty();
                return new CsvRecord(first.number(), joined(taken), fields.done(), null);
            }
            if (taken.size() == MAX_LINES) {
                break;
            }
        }
        return unusable(taken, "a quote is never closed");
    }

    /** The name of a separator in messages. */
    private static String name(char separator) {
        return switch (separator) {
            case ',' -> "a comma";
            case ';' -> "a semicolon";
            case '\t' -> "a tab";
            default -> "'" + separator + "'";
        };
    }

    private CsvRecord unusable(List<LineReader.Line> taken, String problem) {
        LineReader.Line first = taken.get(0);
        openEnded = first.end().isEmpty();
        lines.unread(taken.subList(1, taken.size()));
        return new CsvRecord(first.number(), first.bytes(), List.of(), problem);
    }

    private static byte[] joined(List<LineReader.Line> lines) {
        if (lines.size() == 1) {
            return lines.get(0).bytes();
        }
        var all = new ByteArrayOutputStream();
        for (int i = 0; i < lines.size(); i++) {
            if (i > 0) {
                all.write('\n');
            }
            all.writeBytes(lines.get(i).bytes());
        }
        return all.toByteArray();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    /** Splits lines into fields. Keeps the state of a quoted field that continues on the next line. */
    private static final class Fields {
        private final List<String> values = new ArrayList<>(24);
        private final StringBuilder field = new StringBuilder();
        private final char separator;
        private final boolean exact;
        private boolean insideQuotes;
        private String lineEnd = "\n";

        Fields(char separator, boolean exact) {
            this.separator = separator;
            this.exact = exact;
        }

        /** Adds a line. Returns its problem, or null. */
        @Nullable
        String add(LineReader.Line line) {
            if (line.tooLong()) {
                return "the line is longer than " + LineReader.MAX_LINE + " bytes";
            }
            String text = line.text();
            if (text == null) {
                return "the line is not UTF-8; save the file as UTF-8, or set encoding, such as windows-1252";
            }
            String problem = insideQuotes ? quoted(text, 0, true) : plain(text, 0);
            lineEnd = exact ? line.end() : lineEnd;
            return problem;
        }

        List<String> done() {
            return List.copyOf(values);
        }

        private @Nullable String plain(String text, int start) {
            int from = start;
            while (true) {
                from = exact ? afterSpaces(text, from) : from;
                if (from < text.length() && text.charAt(from) == '"') {
                    return quoted(text, from + 1, false);
                }
                int end = text.indexOf(separator, from);
                String value = text.substring(from, end < 0 ? text.length() : end);
                if (value.indexOf('"') >= 0) {
                    return "unexpected quote in field " + (values.size() + 1) + ", which does not start with one";
                }
                values.add(exact ? value.strip() : value);
                if (end < 0) {
                    return null;
                }
                from = end + 1;
            }
        }

        private @Nullable String quoted(String text, int start, boolean isContinued) {
            if (isContinued) {
                field.append(lineEnd);
            }
            insideQuotes = true;
            int from = start;
            while (true) {
                int quote = text.indexOf('"', from);
                if (quote < 0) {
                    field.append(text, from, text.length());
                    return null;
                }
                field.append(text, from, quote);
                if (quote + 1 < text.length() && text.charAt(quote + 1) == '"') {
                    field.append('"');
                    from = quote + 2;
                    continue;
                }
                insideQuotes = false;
                values.add(field.toString());
                field.setLength(0);
                return afterQuote(text, quote + 1);
            }
        }

        private static int afterSpaces(String text, int from) {
            int at = from;
            while (at < text.length() && text.charAt(at) == ' ') {
                at++;
            }
            return at;
        }

        private @Nullable String afterQuote(String text, int quoteEnd) {
            int at = exact ? afterSpaces(text, quoteEnd) : quoteEnd;
            if (at == text.length()) {
                return null;
            }
            if (text.charAt(at) != separator) {
                return "unexpected '" + text.charAt(at) + "' after the closing quote of field " + values.size()
                        + ", expected " + name(separator);
            }
            return plain(text, at + 1);
        }
    }
}
