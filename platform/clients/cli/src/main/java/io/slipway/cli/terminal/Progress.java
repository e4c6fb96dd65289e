package io.slipway.cli.terminal;

import java.util.List;

/**
 * A few lines about work in progress. On a terminal each text overwrites the previous one; elsewhere the lines that
 * have changed are added. Not thread-safe.
 */
public final class Progress implements AutoCloseable {
    private final Terminal terminal;
    private String shown = "";
    private int openLines;

    Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Shows the current state. */
    public void show(String text) {
        if (text.equals(shown)) {
            return;
        }
        List<String> before = shown.lines().toList();
        shown = text;
        if (terminal.live()) {
            List<String> lines = text.lines().map(this::shortened).toList();
            terminal.err().print(erasure() + String.join("\n", lines));
            terminal.err().flush();
            openLines = lines.size();
        } else {
            text.lines().filter(line -> !before.contains(line)).forEach(terminal::note);
        }
    }

    /** Clears the cursor's line and the open ones above it. */
    private String erasure() {
        return "\r\033[K" + "\033[A\033[K".repeat(Math.max(0, openLines - 1));
    }

    /** Ends with a line that is not overwritten. */
    public void done(String text) {
        clear();
        terminal.note(text);
        shown = "";
    }

    /** Removes the line. */
    @Override
    public void close() {
        clear();
    }

    private void clear() {
        if (openLines > 0) {
            terminal.err().print(erasure());
            terminal.err().flush();
            openLines = 0;
        }
    }

    private String shortened(String text) {
        int width = terminal.width() - 1;
        return text.length() <= width ? text : text.substring(0, Math.max(0, width - 3)) + "...";
    }
}
