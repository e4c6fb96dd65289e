package io.slipway.packages.source;

import java.nio.file.Path;

/**
 * A problem in a package source.
 *
 * @param severity whether the package cannot be installed because of it
 * @param file the file or folder
 * @param line counted from 1; 0 for the whole file
 * @param message what is wrong, with the value; without a full stop
 * @param fix what to do; without a full stop
 */
public record Finding(Severity severity, Path file, int line, String message, String fix) {
    /** The consequence of a problem. */
    public enum Severity {
        /** The package, or the app that it installs, is refused. */
        ERROR,
        /** The package can be installed, but probably not as its author expects. */
        WARNING
    }

    static Finding error(Path file, int line, String message, String fix) {
        return new Finding(Severity.ERROR, file, line, message, fix);
    }

    static Finding warning(Path file, int line, String message, String fix) {
        return new Finding(Severity.WARNING, file, line, message, fix);
    }

    /** The place, as compilers print it: {@code file:line}. */
    public String place() {
        return line == 0 ? file.toString() : file + ":" + line;
    }
}
