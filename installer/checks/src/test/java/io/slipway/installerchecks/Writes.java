package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A client that writes numbers to one store, and records which of them were acknowledged, and when. */
final class Writes {
    private static final Pattern NUMBER = Pattern.compile("\\b7\\d{5}\\b");
    private static final Duration SOON = Duration.ofMinutes(10);

    private final String store;
    private final DeskShell shell;
    private final String write;
    private final String read;
    private final NavigableMap<Integer, Instant> acknowledged = new ConcurrentSkipListMap<>();
    private int next = 700_000;

    /**
     * @param write a script that stores {@code $N}, and ends with 0 if that was acknowledged
     * @param read a script that prints all stored numbers
     */
    Writes(String store, DeskShell shell, String write, String read) {
        this.store = store;
        this.shell = shell;
        this.write = write;
        this.read = read;
    }

    /** Returns whether the store has acknowledged a further number. */
    synchronized boolean writeOne() {
        int number = next++;
        boolean stored = shell.attempt("N=" + number + "; " + write).exitCode() == 0;
        if (stored) {
            acknowledged.put(number, Instant.now());
        }
        return stored;
    }

    void awaitWrite() {
        Await.value(store + " to accept a write", SOON, () -> writeOne() ? true : null);
    }

    /**
     * Checks that the store has all numbers that were acknowledged before a time.
     *
     * @return when the newest one that it has was acknowledged
     */
    Instant verify(Instant before) {
        Set<Integer> expected = acknowledged.entrySet().stream()
                .filter(one -> one.getValue().isBefore(before))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Commands.Outcome answer = Await.value(store + " to answer", SOON, () -> {
            Commands.Outcome attempt = shell.attempt(read);
            return attempt.exitCode() == 0 ? attempt : null;
        });
        TreeSet<Integer> stored = NUMBER.matcher(answer.said())
                .results()
                .map(found -> Integer.valueOf(found.group()))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(stored).as(store).isNotEmpty().containsAll(expected);
        stored.retainAll(acknowledged.keySet());
        System.out.println(store + " has " + stored.size() + " of " + acknowledged.size() + " acknowledged writes");
        return acknowledged.get(stored.last());
    }

    @Override
    public String toString() {
        return store;
    }
}
