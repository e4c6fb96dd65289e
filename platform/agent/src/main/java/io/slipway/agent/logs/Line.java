package io.slipway.agent.logs;

/**
 * A line of a stream, without its line break.
 *
 * @param start its position in the stream
 * @param end the position of the next line
 */
public record Line(long start, long end, String text, Ending ending) {
    /** How a line ends. */
    public enum Ending {
        /** With a line break, or with the stream. */
        COMPLETE,
        /** It is a piece of a very long line. */
        CONTINUED,
        /** The task has not written the rest yet. */
        UNFINISHED
    }
}
