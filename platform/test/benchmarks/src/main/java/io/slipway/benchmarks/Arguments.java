package io.slipway.benchmarks;

import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of a benchmark.
 *
 * @param json whether the last line is a JSON object
 * @param numbers all numbers, with defaults for those not given
 */
public record Arguments(boolean json, List<Integer> numbers) {
    private static final int USAGE = 2;

    /** Copies the list. */
    public Arguments {
        numbers = List.copyOf(numbers);
    }

    /**
     * Reads a command line of numbers and {@code --json}. Anything else ends the program with a usage message.
     *
     * @param defaults of the numbers, in order
     */
    public static Arguments of(String[] arguments, Integer... defaults) {
        List<String> rest = new ArrayList<>(List.of(arguments));
        boolean json = rest.remove("--json");
        List<Integer> numbers = new ArrayList<>(List.of(defaults));
        for (int i = 0; i < rest.size(); i++) {
            String word = rest.get(i);
            if (i == defaults.length || !word.matches("[1-9]\\d{0,8}")) {
                System.err.println("'" + word + "': expected --json and at most " + defaults.length
                        + " numbers above 0; see `benchmarks/run NAME --help`");
                System.exit(USAGE);
            }
            numbers.set(i, Integer.valueOf(word));
        }
        return new Arguments(json, numbers);
    }

    /** One of the numbers, from 0. */
    public int number(int index) {
        return numbers.get(index);
    }
}
