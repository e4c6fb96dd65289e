package io.slipway.universe.cassandra.shell;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of the shell, with the names that {@code cqlsh} has for them.
 *
 * @param statements run in place of the input
 * @param typed whether a person types the input
 */
record ShellOptions(Optional<String> keyspace, Optional<String> statements, boolean typed) {
    static final String HELP = """
            Statements of CQL end with a semicolon. DESCRIBE KEYSPACES; and DESCRIBE TABLE name; show the schema.
            Commands: CONSISTENCY [level], HELP, EXIT.
            Options: -k KEYSPACE, -e STATEMENTS; give a file as the input.""";

    /** @throws IllegalArgumentException for an unknown or incomplete option */
    static ShellOptions parse(List<String> arguments) {
        Optional<String> keyspace = Optional.empty();
        Optional<String> statements = Optional.empty();
        boolean terminal = false;
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String option = rest.next();
            switch (option) {
                case "--tty" -> terminal = true;
                case "-h", "--help" -> statements = Optional.of("help");
                case "-k", "--keyspace" -> keyspace = value(option, rest);
                case "-e", "--execute", "-c" -> statements = value(option, rest);
                default -> throw new IllegalArgumentException("the shell has no option '" + option + "'.\n" + HELP);
            }
        }
        return new ShellOptions(keyspace, statements, terminal && statements.isEmpty());
    }

    private static Optional<String> value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException("the option " + option + " needs a value.");
        }
        return Optional.of(rest.next());
    }
}
