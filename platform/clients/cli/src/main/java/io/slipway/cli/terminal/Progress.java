package io.slipway.cli.terminal;

/**
 * One line about work in progress. On a terminal each text overwrites the previous one; elsewhere each new text is a
 * line of its own. Not thread-safe.
 */
public final class Progress implements AutoCloseable {
    private final Terminal terminal;
    private String shown = "";
    private boolean open;

    Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Shows the current state. */
    public void show(String text) {
        if (text.equals(shown)) {
            return;
        }
        shown = text;
        if (terminal.live()) {
            terminal.err().print("\r\033[K" + shortened(text));
            terminal.err().flush();
            open = true;
        } else {
            terminal.note(text);
        }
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
        if (open) {
            terminal.err().print("\r\033[K");
            terminal.err().flush();
            open = false;
        }
    }

    private String shortened(String text) {
        int width = terminal.width() - 1;
        return text.length() <= width ? text : text.substring(0, Math.max(0, width - 3)) + "...";
    }
}
