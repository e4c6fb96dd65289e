package io.slipway.universe.cassandra.shell;

import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Divides a text into statements, and leaves its comments out. Not thread-safe. */
final class Statements {
    private static final int LENGTH_MAX = 1 << 20;
    private static final Pattern BATCH = Pattern.compile("(?i)\\s*begin\\s");
    private static final Pattern END_OF_BATCH = Pattern.compile("(?i)\\bapply\\s+batch\\s*$");

    /** The shell's own commands need no semicolon. */
    private static final Pattern OWN = Pattern.compile("(?i)\\s*(exit|quit|help|consistency( +\\w+)?)\\s*");

    private final PushbackReader in;
    private final Consumer<Boolean> prompt;
    private final StringBuilder text = new StringBuilder();
    private boolean atStartOfLine = true;
    private int line;

    /** @param prompt is called before each line is read, with whether a statement has begun */
    Statements(Reader in, Consumer<Boolean> prompt) {
        this.in = new PushbackReader(in);
        this.prompt = prompt;
    }

    /** Where the last statement has ended. */
    int line() {
        return line;
    }

    /** Empty at the end. The last one needs no semicolon. */
    Optional<String> next() throws IOException {
        text.setLength(0);
        for (int c = read(); c >= 0; c = read()) {
            if (c == '\'' || c == '"' || (c == '$' && follows('$'))) {
                String quote = c == '$' ? "$$" : Character.toString(c);
                text.append(quote).append(through(quote));
            } else if ((c == '-' || c == '/') && follows(c)) {
                through("\n");
                if (ends('\n')) {
                    break;
                }
            } else if (c == '/' && follows('*')) {
                through("*/");
                ends(' ');
            } else if (ends((char) c)) {
                break;
            }
            limit(text);
        }
        return Optional.of(text.toString().strip()).filter(statement -> !statement.isEmpty());
    }

    /** Whether this character ends the statement; if not, it becomes a part of it. */
    private boolean ends(char c) {
        if (text.isEmpty() && (c == ';' || c == '\uFEFF' || Character.isWhitespace(c))) {
            return false;
        }
        if ((c == '\n' && OWN.matcher(text).matches())
                || (c == ';'
                        && (!BATCH.matcher(text).lookingAt()
                                || END_OF_BATCH.matcher(text).find()))) {
            return true;
        }
        text.append(c);
        return false;
    }

    private CharSequence through(String end) throws IOException {
        int start = line;
        StringBuilder part = new StringBuilder();
        while (part.indexOf(end, part.length() - end.length()) < 0) {
            int c = read();
            if (c < 0 && !end.equals("\n")) {
                throw new IllegalArgumentException("line " + start + ": the closing " + end + " is missing.");
            }
            limit(part.append(c < 0 ? '\n' : (char) c));
        }
        return part;
    }

    private void limit(CharSequence part) {
        if (part.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "line " + line + ": the statement is longer than 1 MiB; is a semicolon or a quote missing?");
        }
    }

    private boolean follows(int wanted) throws IOException {
        int c = in.read();
        if (c != wanted && c >= 0) {
            in.unread(c);
        }
        return c == wanted;
    }

    private int read() throws IOException {
        if (atStartOfLine) {
            prompt.accept(!text.isEmpty());
        }
        int c = in.read();
        line += atStartOfLine && c >= 0 ? 1 : 0;
        atStartOfLine = c == '\n';
        return c;
    }
}
