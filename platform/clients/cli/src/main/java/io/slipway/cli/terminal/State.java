package io.slipway.cli.terminal;

import io.slipway.runtime.text.EscapedText;

/** A state in a table, with the colour that a terminal shows it in. */
public record State(String text, Level level) implements CharSequence {
    /** How to judge a state. */
    public enum Level {
        /** As it should be: green. */
        GOOD(32),
        /** In progress, waiting, or out of use on purpose: yellow. */
        PENDING(33),
        /** Failed or unhealthy: red. */
        BAD(31),
        /** No colour. */
        NEUTRAL(0);

        private final int colour;

        Level(int colour) {
            this.colour = colour;
        }

        String coloured(String text) {
            return this == NEUTRAL ? text : "\u001b[" + colour + "m" + text + "\u001b[0m";
        }
    }

    /** Escapes control characters. */
    public State {
        text = EscapedText.line(text);
    }

    /** Green if {@code good}, else red. */
    public static State of(boolean good, String text) {
        return new State(text, good ? Level.GOOD : Level.BAD);
    }

    /** Yellow. */
    public static State pending(String text) {
        return new State(text, Level.PENDING);
    }

    /** For cells that are not states. */
    static State plain(CharSequence cell) {
        return cell instanceof State state ? state : new State(cell.toString(), Level.NEUTRAL);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public char charAt(int index) {
        return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
