package io.slipway.runtime.text;

/** Text is invalid. The message has the file, the line, the cause and how to fix it. */
public final class TextException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int line;
    private final int column;
    private final String cause;

    /**
     * Creates the exception.
     *
     * @param name the name of the text, such as its file
     * @param line counted from 1; 0 for the whole text
     * @param column counted from 1; 0 for the whole line
     * @param cause what is wrong and what to do, without a full stop
     */
    public TextException(String name, int line, int column, String cause) {
        super(name + (line == 0 ? "" : ":" + line) + (column == 0 ? "" : ":" + column) + ": " + cause);
        this.line = line;
        this.column = column;
        this.cause = cause;
    }

    /** The line, counted from 1; 0 for the whole text. */
    public int line() {
        return line;
    }

    /** The column, counted from 1; 0 for the whole line. */
    public int column() {
        return column;
    }

    /** Position and cause without the name of the text, for texts that are not files. */
    public String inWords() {
        return (line == 0 ? "" : "line " + line + (column == 0 ? "" : ", column " + column) + ": ") + cause;
    }

    /** The cause without the position. */
    public String withoutPlace() {
        return cause;
    }
}
